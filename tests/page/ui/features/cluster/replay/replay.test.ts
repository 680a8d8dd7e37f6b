/** The replay and the Service scene over a real cluster of workers, used with clicks and keys. */
// @covers src/ui/features/cluster/replay/player-controls.svelte
// @covers src/ui/features/cluster/scenes/service
import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { openLab, type LabPage } from '../../../../lab-page.ts';
import { openScene, openTab } from '../../../../dock.ts';
import { hearsOnce, recordSpeech } from '../../../../speech.ts';
import { step, STORY } from '../../../../story.ts';

describe('in free play', () => {
  let open: LabPage;
  const button = (name: string | RegExp): Locator => open.page.getByRole('button', { name, exact: true });
  const player = (): Locator => open.page.getByRole('region', { name: 'Replay', exact: true });
  const rate = (): Promise<number> => open.page.evaluate(() => lab.time.rate);
  const position = async (): Promise<number> => parseInt((await player().locator('[aria-current]').getAttribute('aria-label')) ?? '');
  const rows = (): Promise<string[]> =>
    player()
      .getByRole('listitem')
      .getByRole('button')
      .evaluateAll((all) => all.map((row) => row.getAttribute('aria-label') ?? ''));

  beforeAll(async () => {
    open = await openLab(null, { viewport: { width: 1280, height: 720 } });
    await recordSpeech(open.page);
    await open.open('');
    await open.ready();
  });
  afterAll(() => open?.close());

  test('a learner replays a request, inspects its Service, and replays an election', STORY, async () => {
    await step('Follow a request runs an example, pauses the cluster, and obeys the keys', async () => {
      const { keyboard } = open.page;
      await openTab(open.page, 'Details');
      await button('Follow a request').click();
      await player()
        .getByRole('heading', { name: /^kubectl create deployment example/ })
        .waitFor();
      await expect.poll(rate).toBe(0);
      await expect
        .poll(async () => (await rows()).join('\n'))
        .toMatch(/POST request[^]*Authorization[^]*201 Created[^]*Binding[^]*StartContainer/);
      for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft']) await keyboard.press(key);
      await player().getByRole('heading', { name: 'Authentication' }).waitFor();
      await player().locator('.where [data-component=kube-apiserver][data-spot=lit]').waitFor();
      expect(await seriousViolations(open.page)).toEqual([]);
      await keyboard.press('End');
      expect(await position()).toBe((await rows()).length);
      await keyboard.press('Home');
      await keyboard.press('Space');
      await button('Pause').waitFor();
      await player().getByLabel('Replay speed').selectOption('1');
      await expect.poll(position).toBeGreaterThan(1);
      await button('Next').click();
      await button('Play').waitFor();
      await keyboard.press('Home');
      for (const name of ['Next', 'Next', 'Next', 'Previous']) await button(name).click();
      await expect.poll(position).toBe(3);
      expect(await player().locator('.caption .position').textContent()).toContain(`3 of ${(await rows()).length}`);
      await keyboard.press('Escape');
      await expect.poll(rate).toBe(1);
      await expect.poll(() => button('Follow a request').evaluate((opener) => opener === document.activeElement)).toBe(true);
    });

    await step('says that no election was recorded, and a restore or another view resumes the cluster', async () => {
      const { id } = await open.page.evaluate(() => lab.snapshots.take());
      await openTab(open.page, 'Details');
      await button('Follow a request').click();
      await open.page.getByRole('radio', { name: 'Leader election' }).click();
      await open.page.getByText('No leader election has been recorded yet.').waitFor();
      await expect.poll(rate).toBe(1);
      for (const close of [() => button('Help').first().click(), () => open.page.evaluate((to) => lab.snapshots.restore(to), id)]) {
        await button('Lab').first().click();
        await openTab(open.page, 'Details');
        await button('Follow a request').click();
        await expect.poll(rate).toBe(0);
        await close();
        await player().waitFor({ state: 'detached' });
        await expect.poll(rate).toBe(1);
      }
      expect(await open.sh('kubectl get deployments -o name')).toBe('deployment.apps/example\n');
    });

    await step('a command replays on the map, a refused one stops at the API server, and a restore ends the offer', async () => {
      const { page } = open;
      const beats = page.getByRole('region', { name: 'Replay of your command' });
      const caption = (): Promise<string | null> => beats.locator('[data-sentence]').textContent();
      const { id } = await page.evaluate(() => lab.snapshots.take());
      await openTab(page, 'Terminal');
      await open.sh('kubectl run solo --image=nginx:1.27 && kubectl wait pod solo --for=condition=Ready');
      await button(/^Replay kubectl run solo/).click();
      // The tests prefer reduced motion, so the replay opens on its last beat.
      await expect.poll(caption).toMatch(/4 of 4:\s+The\s+kubelet on worker-\d/);
      await page.locator('[data-beat-arrows]').getByText('watch: pod assigned').waitFor();
      expect(await seriousViolations(page)).toEqual([]);
      for (const key of ['ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
      await expect.poll(caption).toContain('stores the new Pod solo');
      await hearsOnce(page, 'stores the new Pod solo');
      expect(await page.locator('[data-pod="default/solo"]').count()).toBe(0);
      expect(await rate()).toBe(1);
      await beats.getByRole('button', { name: 'Next' }).click();
      await expect.poll(caption).toMatch(/3 of 4:\s+The\s+scheduler/);
      await hearsOnce(page, '3 of 4: The scheduler');
      await beats.getByRole('button', { name: 'Back' }).click();
      await expect.poll(caption).toContain('2 of 4');
      await expect.poll(() => cutOffIn(beats)).toEqual([]);
      await page.keyboard.press('Escape');
      await page.locator('[data-pod="default/solo"]').waitFor();
      await open.run('kubectl delete pod solo --as=stranger');
      await button(/^Replay kubectl delete pod solo/).press('Enter');
      await expect.poll(caption).toMatch(/2 of 2:.*refuses the request at authorization/s);
      await button('Main steps').click();
      await open.page.getByRole('menuitem', { name: 'Every hop' }).click();
      await expect.poll(async () => (await rows()).at(-1)).toContain('403 Forbidden');
      await page.goBack();
      await expect.poll(caption).toContain('2 of 2');

      await button('Exit replay').click();
      await beats.waitFor({ state: 'detached' });
      await button(/^Replay kubectl delete pod solo/).click();
      await button('Main steps').click();
      const commands = page.getByRole('menuitemcheckbox');
      await expect
        .poll(() => commands.allTextContents())
        .toEqual([expect.stringContaining('delete pod solo'), expect.stringContaining('run solo')]);
      await commands.last().click();
      await expect.poll(caption).toContain('4 of 4');
      expect(await page.locator('.time .message').textContent()).toContain('run solo');
      await button('Main steps').click();
      await open.page.getByRole('menuitem', { name: 'Every hop' }).click();
      await player()
        .getByRole('heading', { name: /run solo/ })
        .waitFor();
      await button('Main steps').click();
      await beats.waitFor();
      await page.evaluate((to) => lab.snapshots.restore(to), id);
      await beats.waitFor({ state: 'detached' });
      expect(await button(/^Replay kubectl/).count()).toBe(0);
    });

    await step("the Service scene shows the node's own rules, stale ones too, and looking changes nothing", async () => {
      const scene = open.page.getByRole('region', { name: 'Service scene' });
      const shownRules = (): Promise<string[]> => scene.locator('.rule code').allTextContents();
      const realRules = async (): Promise<string[]> =>
        (await open.sh("ssh worker-2 iptables-save | grep -o 'default/example -> [0-9.:]*' | cut -d' ' -f3")).trim().split('\n');
      await open.sh('kubectl expose deployment example --port=80');
      await openScene(open.page, 'Service');
      await scene.getByLabel('Node').selectOption('worker-2');
      await open.page.getByRole('heading', { name: 'worker-2 routes traffic for example to 1 endpoint' }).waitFor();
      expect(await scene.locator('.slice code').allTextContents()).toEqual(await realRules());
      expect(await scene.locator('.entry .address code').textContent()).toBe(
        await open.sh('kubectl get service example -o jsonpath={.spec.clusterIP}:80'),
      );
      await open.page.evaluate(() => lab.machines.freeze('worker-2', 'kube-proxy'));
      await open.sh('kubectl delete pod -l app=example && kubectl wait pod -l app=example --for=condition=Ready');
      await open.page.getByRole('heading', { name: 'One rule still points at a deleted pod' }).waitFor();
      for (const text of ['stale', 'Deleted', 'No rule', 'frozen', 'rules not updated']) await scene.getByText(text).waitFor();
      expect(await shownRules()).toEqual(await realRules());
      expect(await seriousViolations(open.page)).toEqual([]);

      await open.page.evaluate(async () => {
        // This delivers the changes that came before it.
        await lab.snapshots.take();
        lab.on('change', () => (document.body.dataset['changed'] = 'yes'));
      });
      await scene.getByLabel('Node').selectOption('worker-1');
      await open.page.getByRole('heading', { name: 'worker-1 routes traffic for example to 1 endpoint' }).waitFor();
      await scene.getByLabel('Service').selectOption('kube-system/kube-dns');
      await open.page.getByRole('heading', { name: 'worker-1 routes traffic for kube-dns to 2 endpoints' }).waitFor();
      expect(await open.page.evaluate(() => lab.snapshots.take().then(() => document.body.dataset['changed']))).toBeUndefined();
      await openScene(open.page, 'Cluster');
    });

    await step('Power off the etcd leader offers the election that really took place, on a phone too', async () => {
      const raft = async (): Promise<{ name: string; term: number }> =>
        (await open.page.evaluate(() => lab.machines.list())).flatMap(({ name, components }) =>
          components.flatMap((each) => (each.raft?.role === 'leader' ? { name, term: each.raft.term } : [])),
        )[0]!;
      const old = await raft();
      await openTab(open.page, 'Details');
      await button(/^Power off the etcd leader/).click();
      await button('Every message').click();
      await player()
        .getByRole('heading', { name: /^A new leader in/ })
        .waitFor();
      const next = await raft();
      await expect.poll(async () => (await rows())[0]).toContain(`Last heartbeat; from etcd ${old.name} to`);
      const request = (await rows()).find((row) => row.includes(`Vote request, term ${next.term}; from etcd ${next.name} `));
      expect(request).toContain(`to etcd ${old.name}, not delivered`);
      await player()
        .getByRole('button', { name: new RegExp(`Vote granted; .* to etcd ${next.name}$`) })
        .last()
        .click();
      await player()
        .getByRole('heading', { name: `${next.name} wins the election` })
        .waitFor();
      await player().locator('.lane .leader', { hasText: next.name }).waitFor();
      expect(await seriousViolations(open.page)).toEqual([]);
      await open.page.setViewportSize({ width: 360, height: 740 });
      await expect
        .poll(() =>
          player()
            .locator('.diagram')
            .evaluate((box) => box.scrollWidth - box.clientWidth),
        )
        .toBe(0);
      await button('Back to the cluster').click();
      await expect.poll(rate).toBe(1);
      expect(open.errors).toEqual([]);
    });
  });
});
