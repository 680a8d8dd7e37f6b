/** Two clusters side by side in the real page: one clock, the same fault, two answers, and the reader's own cluster as it was. */
// @covers src/os/host/browser/shared-clock.ts
// @covers src/ui/features/cluster/panel/etcd-places.svelte
// @covers src/texts/en/compare.ts
// @covers src/ui/state/comparing.svelte.ts
import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { openLab, PATIENCE_MS, SMALL, until, type LabPage } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';

describe('comparing two shapes', () => {
  let opened: LabPage;
  let ownWorkers: number;
  let pausedAtMs: number;
  const button = (name: string): Locator => opened.page.getByRole('button', { name, exact: true });
  const region = (name: string): Locator => opened.page.getByRole('region', { name, exact: true });
  const timeOf = async (side: string): Promise<number> => Date.parse((await region(side).locator('time').getAttribute('datetime'))!);
  const ownRate = (): Promise<number> => opened.page.evaluate(() => lab.time.rate);
  const visits = (side: string) => region(side).locator('[data-lane=visits]');
  const bothEnded = (): Promise<boolean> => until('their workers end', () => opened.page.workers().length === ownWorkers);
  const resume = (): Locator => region('Time in both clusters').getByRole('button', { name: 'Resume' });
  async function pause(): Promise<number> {
    await button('Pause').click();
    await resume().waitFor();
    return timeOf('Left');
  }

  beforeAll(async () => {
    opened = await openLab(`${SMALL}&ephemeral=1`);
    opened.page.setDefaultTimeout(2 * PATIENCE_MS);
    await opened.ready();
    await opened.sh('kubectl create configmap mine');
    await opened.page.evaluate(() => lab.time.setRate(0.5));
    ownWorkers = opened.page.workers().length;
    await opened.page.getByRole('button', { name: 'Test my cluster' }).click();
    await button('Compare two topologies').click();
  });
  afterAll(() => opened?.close());

  test('runs both on one clock through the same fault, and leaves the reader’s own cluster as it was', STORY, async () => {
    await step('what differs and what it costs can be read before anything starts', async () => {
      const row = (name: string): Promise<string> => opened.page.getByRole('row', { name }).innerText();
      expect(await region('Left').innerText()).toContain('runs its own etcd member');
      expect(await region('Right').innerText()).toContain('etcd runs on separate hosts');
      expect(await row('Machines needed')).toMatch(/3.*6/s);
      expect(await row('Lose two control plane nodes')).toMatch(/no quorum.*one API server is enough/s);
      await opened.page.getByRole('radio', { name: '3 or 5 members' }).click();
      expect(await row('Machines needed')).toMatch(/3.*5/s);
      expect(await row('Lose two etcd members')).toMatch(/no quorum.*kubectl works/s);
      expect(await region('Right').innerText()).toMatch(/\(quorum\): 3\sof\s5/);
      expect(await seriousViolations(opened.page)).toEqual([]);
    });

    await step('one clock keeps the time of both through boot, pause, step and speed', async () => {
      const { page } = opened;
      await opened.page.getByRole('radio', { name: 'Stacked or external' }).click();
      await region('Left').getByRole('combobox', { name: 'Control plane nodes' }).selectOption('1');
      await region('Right').getByRole('combobox', { name: 'Control plane nodes' }).selectOption('2');
      await region('Right').getByRole('combobox', { name: 'etcd hosts' }).selectOption('1');
      await button('Start both').click();
      await region('Time in both clusters').waitFor();
      pausedAtMs = await page.evaluate(() => lab.time.now);
      const bootedMs = await pause();
      expect(
        page.workers().filter((worker) => /\/clock[^/]*$/.test(worker.url())),
        'one worker runs the own clock and the shared one',
      ).toHaveLength(1);
      expect(await timeOf('Right')).toBe(bootedMs);
      await button('Step 1 s').dblclick();
      await until('two steps', async () => (await timeOf('Left')) === bootedMs + 2_000);
      expect(await timeOf('Right')).toBe(bootedMs + 2_000);

      // A busy computer can only make the clock slower.
      await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.5');
      const resumedAtMs = performance.now();
      await resume().click();
      await until('a second has passed', async () => (await timeOf('Left')) >= bootedMs + 3_000);
      const passedMs = (await pause()) - (bootedMs + 2_000);
      expect(passedMs).toBeLessThan(0.75 * (performance.now() - resumedAtMs));

      await page.getByRole('combobox', { name: 'Speed' }).selectOption('20');
      await resume().click();
      for (const side of ['Left', 'Right']) await visits(side).getByText('No outage').waitFor();
      await until('time goes on', async () => (await timeOf('Right')) > bootedMs + 5_000);
      expect(await pause()).toBe(await timeOf('Right'));
    });

    await step('the same machine is switched off in both; one goes on, the other has no quorum and keeps serving visitors', async () => {
      await opened.page.getByRole('checkbox', { name: 'control-plane-1' }).check();
      await resume().click();
      await region('Left').getByText('0 of 1 member isn’t a quorum').waitFor();
      await region('Right').getByText('etcd is healthy, and 1 API server is ready').waitFor();
      const offMs = await timeOf('Right');
      await until('the load balancer has checked', async () => (await timeOf('Right')) > offMs + 13_000);
      await button('Run kubectl in both').click();
      await region('Right').getByText('deployment.apps/shop-1 created').waitFor();
      await region('Left').locator('.refused').waitFor();
      await region('Left').locator('[data-lane=changes]').getByText('Down for').waitFor();
      await pause();
      expect(await visits('Left').innerText()).toContain('No outage');
      expect(await opened.page.getByRole('banner').innerText()).toContain('Stacked: no quorum · External: working');
      expect(await seriousViolations(opened.page)).toEqual([]);
      await button('Power on all').click();
      await resume().click();
      await region('Left').getByText('kubectl works.').waitFor();
    });

    await step('each side has a shell of its own', async () => {
      await button('workstation, External').click();
      await region('Terminals for both clusters').locator('textarea:focus').waitFor({ state: 'attached' });
      await opened.page.keyboard.insertText('kubectl delete deployment web');
      await opened.page.keyboard.press('Enter');
      await visits('Right').getByText('Down for').waitFor();
      expect(await visits('Left').innerText()).toContain('No outage');
    });

    await step('a zone’s switch stands for its machines in both, and the latest mark comes first', async () => {
      const zone = opened.page.getByRole('checkbox', { name: 'all of zone-a' });
      const checked = () => opened.page.locator('.compare label:has(:checked)').allTextContents();
      const latestMark = () =>
        opened.page
          .getByRole('list', { name: 'What happened' })
          .getByText(/ (on|off)$/)
          .first()
          .textContent();
      const machinesOff = (side: string) =>
        region(side)
          .locator('article.is-off')
          .evaluateAll((cards) => cards.map((card) => card.getAttribute('data-machine')));
      await opened.page.getByRole('checkbox', { name: 'control-plane-2 External only' }).waitFor();
      await opened.page.getByRole('checkbox', { name: 'control-plane-1' }).check();
      expect(await zone.isChecked()).toBe(false);
      await zone.check();
      await expect.poll(() => machinesOff('Left')).toEqual(['control-plane']);
      await expect.poll(() => machinesOff('Right')).toEqual(['control-plane-1', 'etcd-1']);
      expect(await checked()).toHaveLength(3);
      expect(await latestMark()).toMatch(/^\d\d:\d\d:\d\d worker-1, etcd-1 off$/);
      await zone.uncheck();
      await expect.poll(checked).toEqual([]);
      await expect.poll(() => machinesOff('Right')).toEqual([]);
      expect(await latestMark()).toMatch(/ control-plane-1, worker-1, etcd-1 on$/);
      await expect.poll(() => cutOffIn(opened.page.locator('.compare'))).toEqual([]);
    });

    await step("the reader's own stood still, and goes on as it was", async () => {
      expect(await opened.page.evaluate(() => lab.time.now)).toBe(pausedAtMs);
      await button('End comparison').click();
      await bothEnded();
      expect(await ownRate()).toBe(0.5);
      expect(await opened.sh('kubectl get configmap mine -o name; kubectl get deployments -o name')).toBe('configmap/mine\n');
      expect(opened.errors).toEqual([]);
    });

    await step('leaving while they start ends both, and a cluster that was paused stays so', async () => {
      await opened.page.evaluate(() => lab.time.setRate(0));
      await button('Start both').click();
      await until('their workers begin', () => opened.page.workers().length > ownWorkers);
      await opened.page.goBack();
      await bothEnded();
      expect(await ownRate()).toBe(0);
      expect(await region('Time in both clusters').count()).toBe(0);
      expect(opened.errors).toEqual([]);
    });
  });
});
