/** Somebody who knows no word of Kubernetes answers five questions from the screen alone: by what is in sight at 1280 × 720, and by clicks on it. */
// @covers src/ui/components/details-layout.svelte
// @covers src/ui/features/cluster/panel/etcd-places.svelte
// @covers src/ui/features/cluster/panel/talks-to.svelte
// @covers src/texts/en/explanations.ts
// @covers src/texts/en/frame.ts
// @covers src/texts/en/map.ts
// @covers src/ui/state/welcome.ts
import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openRecordedPage, type RecordedPage } from '../../../recorded-page.ts';
import type { ClusterState } from '../../../../recordings/cluster-state.ts';
import { step, STORY } from '../../../story.ts';

const viewport = { width: 1280, height: 720 };

/** The text of something that is on the screen without scrolling. */
async function read(words: Locator): Promise<string> {
  await words.waitFor();
  const box = (await words.boundingBox())!;
  expect(box.y).toBeGreaterThanOrEqual(0);
  expect(box.y + box.height).toBeLessThanOrEqual(viewport.height);
  return words.innerText();
}

describe('a first visit', () => {
  let visit: RecordedPage;
  let cluster: ClusterState;
  const load = (query = '') => visit.load(`fake-copies&${query}`).then(() => visit.showCluster('healthy'));
  const onMap = (words: string | RegExp) =>
    visit.page.locator('.stage').getByText(words, { exact: true }).filter({ visible: true }).first();
  const inPanel = (words: RegExp) => read(visit.page.locator('aside').getByText(words).first());

  beforeAll(async () => {
    visit = await openRecordedPage({ viewport });
    cluster = await load();
  });
  afterAll(() => visit?.close());

  test('answers a newcomer’s questions from the screen alone', STORY, async () => {
    for (const [device, size] of [
      ['a phone', { width: 360, height: 740 }],
      ['a laptop', viewport],
    ] as const)
      await step(`what is this, and where do I start? On ${device}`, async () => {
        await visit.page.setViewportSize(size);
        const welcome = visit.page.locator('.welcome:visible');
        expect(await read(welcome)).toMatch(/^Learn Kubernetes by [^.]*simulated cluster\.\s+New to Kubernetes\?.*\s+Start lesson 1/);
        const offers = visit.page.getByRole('button', { name: /^(Start lesson 1|Power off the etcd leader)/ });
        expect(await offers.first().innerText()).toBe('Start lesson 1');
        const [box, scene] = [(await welcome.boundingBox())!, (await visit.page.locator('.map').boundingBox())!];
        expect(box.y + box.height <= scene.y || box.x >= scene.x + scene.width).toBe(true);
      });

    await step('sees row captions and at most 26 controls outside the map and its switcher, and can skip to Start', async () => {
      const { page } = visit;
      await read(onMap('Manage the cluster'));
      // The two replay buttons are there only because the recording has run commands.
      const controls = page.locator(
        ':is(button, a[href], select, input, .xterm, [role=separator]):not(.map *, .switcher *, .skip, [data-does^=replay-]):visible',
      );
      // Test my cluster is the 26th. It answers the lab's main question, so it isn't hidden in a menu.
      expect(await controls.count()).toBeLessThanOrEqual(26);
      await page.keyboard.press('Tab');
      expect(await read(page.locator(':focus'))).toBe('Skip to main content');
      await page.keyboard.press('Enter');
      expect(await read(page.locator(':focus'))).toBe('Start lesson 1');
    });

    await step('what does the scheduler do?', async () => {
      await onMap(/^scheduler/).click();
      expect(await inPanel(/^Chooses a node/)).toContain('It doesn’t start anything itself');
    });

    await step('who leads etcd, and why?', async () => {
      await visit.page.locator('header .status button').click();
      const leader = /etcd leader: (\S+)/.exec(await read(visit.page.getByRole('dialog').getByText(/etcd leader:/)))![1]!;
      await visit.page.keyboard.press('Escape');
      expect(cluster.machines.find(({ name }) => name === leader)!.components.find(({ name }) => name === 'etcd')?.raft?.role).toBe(
        'leader',
      );
      await visit.page.locator('.stage .etcd', { hasText: 'leader' }).click();
      expect(await inPanel(/is the leader because/)).toContain('at least 2 of the 3 members voted for it');
      expect(await read(visit.page.locator('aside li', { hasText: 'reads, writes' }))).toMatch(/API server\s+on the same machine/);
    });

    await step('which pods belong to web?', async () => {
      const ends = JSON.stringify(cluster.answers['/api/v1/pods']).match(/(?<="name":"web-\w+-)\w{5}/g)!;
      const chips = visit.page.locator('.stage [data-pod]', { hasText: /^web$/ });
      const endsOf = (all: Element[]) => all.map((chip) => chip.getAttribute('data-pod')!.slice(-5)).sort();
      await expect.poll(() => chips.evaluateAll(endsOf)).toEqual(ends.sort());
    });

    await step('what happens if this machine dies?', async () => {
      await onMap('worker-1').click();
      expect(await inPanel(/becomes NotReady/)).toContain('replace them on other nodes');
      await onMap('control-plane-2').click();
      expect(await inPanel(/skips this API server/)).toContain('standbys take over any Leases');
    });

    await step('what differs between stacked and external etcd, and what does it cost?', async () => {
      await visit.page.locator('header').getByText('Settings').click();
      expect(await inPanel(/Each control plane node runs/)).toContain('its own etcd member');
      expect(await inPanel(/etcd runs on separate hosts/)).toContain('connects to all members');
      for (const cost of [/Needs 3 machines/, /Needs 6 machines/]) expect(await inPanel(cost)).toContain('plus the load balancer');
      expect(visit.errors).toEqual([]);
    });

    await step('no longer sees the welcome, and still finds lesson 1 after a reload', async () => {
      await load();
      await visit.page.getByRole('button', { name: 'Start lesson 1' }).waitFor();
      expect(await visit.page.locator('.welcome').count()).toBe(0);
    });

    await step('can begin in German', async () => {
      await load('lang=de');
      expect(await visit.page.locator('nav.views').textContent()).toContain('Hilfe');
    });
  });
});
