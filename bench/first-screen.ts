/** When a first visit has its whole map, and when its terminal shows a typed key. It looks only at the screen, so it works on any build. */
import type { Page } from 'puppeteer-core';
import type { Figures } from './benchmark.ts';

declare global {
  var firstScreen: Promise<[mapSeconds: number, keySeconds: number]>;
}

/** In the page, from its start. A terminal that isn't ready may drop a key, so it's pressed until it shows. */
function observeScreen(nodes: number): void {
  const count = (selector: string): number => document.querySelectorAll(selector).length;
  const hasMap = (): boolean => count('.map article[data-machine].serving') === nodes && count('.map [data-link]') > 0;
  function showsKey(): boolean {
    if (document.querySelector('.xterm-rows')?.textContent.includes('%')) return true;
    document.querySelector('.xterm-helper-textarea')?.dispatchEvent(new KeyboardEvent('keydown', { key: '%', keyCode: 53 }));
    return false;
  }
  async function secondsUntil(isSo: () => boolean): Promise<number> {
    while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 30));
    await new Promise(requestAnimationFrame);
    return performance.now() / 1_000;
  }
  globalThis.firstScreen = Promise.all([secondsUntil(hasMap), secondsUntil(showsKey)]);
}

/** Adds these figures to those of `visit`, which opens a cluster with this many nodes. */
export async function withFirstScreen(page: Page, nodes: number, visit: () => Promise<Figures>): Promise<Figures> {
  const { identifier } = await page.evaluateOnNewDocument(observeScreen, nodes);
  const figures = await visit();
  const [map, key] = await page.evaluate(() => firstScreen);
  await page.removeScriptToEvaluateOnNewDocument(identifier);
  return { 'fresh, whole map, s': map, 'fresh, whole map and keys taken, s': Math.max(map, key), ...figures };
}
