/** The map's layout is reckoned, not measured: here it is held against what a browser draws, over a fake lab. */
// @covers src/ui/i18n/de/map.ts
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createProfile, type Profile } from '../../../../chromium.ts';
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

  test('names the pods of the largest cluster, and draws only those near the view', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`${served.url}?workers=55&fake-pods=2000&fake-off=worker-17`);
    const last = page.locator('article[data-machine="worker-55"]');
    await page.locator('[data-pod^="default/"]').first().waitFor();
    expect(await page.locator('.agents button').count()).toBe(3 * 58);
    expect(await last.locator('[data-pod]').count()).toBe(0);
    await last.scrollIntoViewIfNeeded();
    await expect.poll(() => last.locator('[data-pod^="default/"]').count()).toBeGreaterThan(30);
    expect(await page.locator('.pod.square, .pods .count').count()).toBe(0);
    expect(await page.locator('[data-pod]').count()).toBeLessThan(700);
  });
});
