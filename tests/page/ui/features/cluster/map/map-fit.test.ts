/** The map's layout is reckoned, not measured: here it is held against what a browser draws, over a fake lab. */
// @covers src/texts/de/map.ts
// @covers src/ui/features/cluster/map/front-part.svelte
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createProfile, type Profile } from '../../../../chromium.ts';
import { LAYOUTS } from '../../../../../unit/ui/model/path-fixtures.ts';
import { serveFakeLab } from '../../../fake-lab/serve.ts';

const SIZES = [
  [360, 740],
  [800, 560],
  [1024, 768],
  [1280, 720],
  [1440, 900],
  [3840, 2160],
] as const;

/** In the page: how far the map scrolls each way, and the things that arrow keys do not lead to from its first. */
async function flawsOf(frame: HTMLElement) {
  for (let drawn = 0; drawn < 3; drawn++) await new Promise(requestAnimationFrame);
  const things = [...frame.querySelectorAll<HTMLElement>('button:enabled')];
  const reached = new Set(things.slice(0, 1));
  for (const thing of reached)
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'])
      if (!thing.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true })))
        reached.add(document.activeElement as HTMLElement);
  return {
    downPx: frame.scrollHeight - frame.clientHeight,
    sidewaysPx: frame.scrollWidth - frame.clientWidth,
    unreached: things.filter((thing) => !reached.has(thing)).map((thing) => thing.ariaLabel ?? thing.textContent),
  };
}

describe('a small cluster fits, a large one scrolls down, and arrow keys reach all of it', () => {
  let served: Awaited<ReturnType<typeof serveFakeLab>>;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;

  beforeAll(async () => {
    served = await serveFakeLab();
    profile = await createProfile();
    ({ context, page } = await profile.launch());
  });
  afterAll(async () => {
    await context?.close();
    await profile?.remove();
    await served?.close();
  });

  test.each([
    ['?lang=de&fake-off=worker-2', 6, { downPx: 0 }],
    ['?topology=external&embed', 6, { downPx: 0 }],
    ['?topology=external&controlPlanes=5&etcdMembers=5&workers=9', 14, {}],
  ])('%s', async (query, nodes, fit) => {
    await page.goto(served.url + query);
    await page.locator('[data-link]').first().waitFor({ state: 'attached' });
    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(() => page.locator('.map .frame').evaluate(flawsOf), { message: `${width}×${height}` })
        .toMatchObject({ ...fit, sidewaysPx: 0, unreached: [] });
      expect(await page.locator('.agents [data-component="kube-proxy"]').count()).toBe(nodes);
    }
  });

  test('has every pod of the largest cluster, and draws only those near the view', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`${served.url}?workers=55&fake-pods=2000&fake-off=worker-17`);
    // The map starts at the control plane, below the last worker node.
    const first = page.locator('article[data-machine="worker-1"]');
    await page.locator('[data-pod^="default/"]').first().waitFor();
    expect(await page.locator('.agents button').count()).toBe(3 * 58);
    await expect.poll(() => first.locator('[data-pod]').count()).toBe(0);
    await first.scrollIntoViewIfNeeded();
    await expect.poll(() => first.locator('[data-pod^="default/"]').count()).toBeGreaterThan(30);
    expect(await page.locator('.pods .count').count()).toBe(0);
    await expect.poll(() => page.locator('article[data-machine="worker-55"] [data-pod]').count()).toBe(0);
  });

  test('draws the path through the holder of a virtual IP, and moves it in a failover', async () => {
    await page.goto(served.url);
    await page.evaluate((machines) => sessionStorage.setItem('fake-machines', JSON.stringify(machines)), LAYOUTS.pair);
    onTestFinished(() => page.evaluate(() => sessionStorage.clear()));
    await page.reload();
    const linksIn = (use: string) => () =>
      page.locator(`[data-use=${use}]`).evaluateAll((links) => links.map((link) => link.getAttribute('data-link')));
    const through = (name: string) => [`entry/${name}`, ...[1, 2, 3].map((at) => `backend/${name}/cp-${at}`)];
    const card = (name: string) => page.getByRole('group', { name: 'Load balancers' }).getByRole('article', { name });
    await card('lb-2').getByText('standby').first().waitFor();
    await expect.poll(linksIn('active')).toEqual(['workstation', ...through('lb-1')]);
    expect(await linksIn('spare')()).toEqual(through('lb-2'));
    for (const [width, height] of SIZES.filter(([, height]) => height >= 720)) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(() => page.locator('.map .frame').evaluate(flawsOf), { message: `${width}×${height}` })
        .toEqual({ downPx: 0, sidewaysPx: 0, unreached: [] });
    }

    await page.setViewportSize({ width: 1280, height: 720 });
    await page.evaluate((machines) => {
      const { emit } = globalThis as unknown as { emit(type: 'machine', machine: unknown): void };
      for (const machine of machines) emit('machine', machine);
    }, LAYOUTS.failedOver);
    await expect.poll(linksIn('active')).toEqual(['workstation', ...through('lb-2')]);
    await card('lb-2').getByText('holds the IP').waitFor();
    expect(await page.locator('[data-path]').textContent()).toBe(
      'kubectl connects to 10.0.0.200:6443. lb-2 has this address, and forwards to cp-1, cp-2, and cp-3.',
    );
    const { x, y, width, height } = (await page.locator('[data-link="backend/lb-2/cp-3"]').boundingBox())!;
    await page.mouse.click(x + width / 2, y + height / 2);
    await page.getByRole('heading', { name: /lb-2.*cp-3/ }).waitFor();
  });
});
