/** Every text of the map can be read, from the smallest cluster to a large one, healthy and broken. */
// @covers src/ui/features/cluster/map/tile.svelte
// @covers src/ui/features/cluster/map/etcd-band.svelte
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createProfile, type Profile } from '../../../../chromium.ts';
import { LAYOUTS } from '../../../../../unit/ui/model/path-fixtures.ts';
import { serveFakeLab } from '../../../fake-lab/serve.ts';
import { drawingFlaws } from './drawing-flaws.ts';

const LAPTOP = { width: 1366, height: 650 };
const SIZES = [{ width: 360, height: 740 }, { width: 1024, height: 768 }, LAPTOP];
const CLUSTERS = ['stacked', 'external'].flatMap((topology) =>
  [
    [1, 0],
    [1, 1],
    [2, 2],
    [3, 3],
    [4, 7],
    [5, 10],
  ].flatMap(([planes, workers]) =>
    ['en', 'de'].map((lang) => `topology=${topology}&controlPlanes=${planes}&etcdMembers=${planes}&workers=${workers}&lang=${lang}`),
  ),
);

let served: Awaited<ReturnType<typeof serveFakeLab>>;
let profile: Profile;
let context: BrowserContext;
let page: Page;
beforeAll(async () => {
  served = await serveFakeLab();
  profile = await createProfile();
  ({ context, page } = await profile.launch());
  await context.addInitScript('localStorage.clear()');
});
afterAll(async () => {
  await context?.close();
  await profile?.remove();
  await served?.close();
});

async function open(query: string): Promise<void> {
  await page.setViewportSize(LAPTOP);
  await page.goto(`${served.url}?${query}`);
  await page.locator('[data-link]').first().waitFor({ state: 'attached' });
}

async function expectLegible(when: string): Promise<void> {
  for (const size of SIZES) {
    await page.setViewportSize(size);
    expect.soft(await page.locator('.map .sheet').evaluate(drawingFlaws), `${when}, ${size.width} px`).toEqual([]);
  }
}

/** In the page: a machine of each role is off, one is frozen, a component has failed, one link is slow and a member is cut off. */
async function breakCluster(): Promise<void> {
  const machines = await lab.machines.list();
  const named = (role: string): string[] => machines.filter(({ roles }) => roles[0] === role).map(({ name }) => name);
  const [planes, workers, hosts] = [named('control-plane'), named('worker'), named('etcd')];
  const members = hosts.length > 0 ? hosts : planes;
  for (const name of [planes[0], workers[0]]) if (name) await lab.machines.powerOff(name);
  if (workers[1]) await lab.machines.freeze(workers[1]);
  if (workers[2]) await lab.network.link(workers[2], 'load-balancer', { latencyMs: 200 });
  if (planes[1]) await lab.machines.kill(planes[1], 'kube-controller-manager');
  if (planes[2]) await lab.disk.fault(planes[2], 'full');
  const last = members.at(-1)!;
  if (members.length > 1)
    await lab.network.partition(
      [last],
      machines.flatMap(({ name }) => (name === last ? [] : name)),
    );
}

const terminalPx = (): Promise<number> => page.locator('section.terminal').evaluate((terminal) => terminal.clientHeight);

test.each(CLUSTERS)('%s', async (query) => {
  for (const isBroken of [false, true]) {
    await open(query);
    if (isBroken) await page.evaluate(breakCluster);
    if (isBroken) await page.locator('article.is-off').first().waitFor();
    const state = isBroken ? 'broken' : 'healthy';
    expect(await terminalPx()).toBe(30);
    await expectLegible(`${state}, terminal closed`);
    await page.keyboard.press('k');
    await expect.poll(terminalPx).toBeGreaterThan(150);
    await expectLegible(`${state}, terminal open`);
  }
});

test.each(Object.keys(LAYOUTS) as (keyof typeof LAYOUTS)[])('a cluster on blank machines: %s', async (name) => {
  await open('');
  await page.evaluate((machines) => sessionStorage.setItem('fake-machines', JSON.stringify(machines)), LAYOUTS[name]);
  await open('lang=de');
  await page.evaluate(() => sessionStorage.clear());
  await expectLegible(name);
});

test('on a laptop’s first screen, the API servers and etcd’s members are at least 36 px high', async () => {
  await open('');
  const tiles = page.locator('[data-component=kube-apiserver], [data-component=etcd]');
  const heights = await tiles.evaluateAll((all) => all.map((tile) => tile.getBoundingClientRect().height));
  expect(heights).toHaveLength(6);
  expect(Math.min(...heights)).toBeGreaterThanOrEqual(36);
});

test('a cut link breaks the band, and a read-only page has no power buttons', async () => {
  await open('');
  await page.evaluate(() => lab.network.link('control-plane-1', 'control-plane-2', { down: true }));
  await expect.poll(() => page.locator('[data-band] [data-hole]').count()).toBe(1);
  await page.evaluate(() => lab.network.heal());
  await expect.poll(() => page.locator('[data-band] [data-hole]').count()).toBe(0);
  await open('readonly');
  expect(await page.locator('[data-does=power]').count()).toBe(0);
});
