/** A tab that nobody sees keeps the time of its lab. Driven by Puppeteer: Playwright makes every page believe that it is in front. */
// @covers workers/clock.ts
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { chromiumArgs } from '../../../../../scripts/chromium.mjs';
import { browserPath } from '../../../chromium.ts';
import { PATIENCE_MS, SMALL, until } from '../../../lab-page.ts';
import { serveLab } from '../../../serve.ts';

/** Flags by which drivers of browsers switch off that hidden tabs are held back. */
const UNTHROTTLED = [
  '--disable-background-timer-throttling',
  '--disable-backgrounding-occluded-windows',
  '--disable-renderer-backgrounding',
];

/** While `heldTimers` is a list, the page's timers go there instead of firing. */
const HOLD_TIMERS = `for (const name of ['setTimeout', 'setInterval']) {
  const original = window[name];
  window[name] = (run, ms, ...args) => original(() => (window.heldTimers ? heldTimers.push(() => run(...args)) : run(...args)), ms);
}`;

declare global {
  interface Window {
    pageTicks: number;
    heldTimers: (() => void)[] | undefined;
    stuckMachines: string[];
  }
}

describe('a tab that nobody sees', () => {
  let browser: Browser;
  let server: Awaited<ReturnType<typeof serveLab>>;
  let page: Page;

  beforeAll(async () => {
    server = await serveLab();
    browser = await puppeteer.launch({
      executablePath: browserPath!,
      headless: true,
      timeout: PATIENCE_MS,
      args: [...chromiumArgs, '--no-sandbox'],
      ignoreDefaultArgs: UNTHROTTLED,
    });
    page = (await browser.pages())[0]!;
    page.setDefaultTimeout(PATIENCE_MS);
    await page.evaluateOnNewDocument(HOLD_TIMERS);
    await page.goto(server.url + SMALL);
    await page.waitForFunction(() => typeof window.lab?.run === 'function');
    await page.evaluate(() => {
      window.stuckMachines = [];
      lab.on('machine', ({ name, state }) => void (state === 'stuck' && window.stuckMachines.push(name)));
      return lab.ready;
    });
    await (await browser.newPage()).bringToFront();
    await until('the tab is hidden', () => page.evaluate(() => document.visibilityState === 'hidden'));
    await page.evaluate(() => {
      window.pageTicks = 0;
      setInterval(() => window.pageTicks++, 20);
    });
  });

  beforeEach(() => page.evaluate(() => lab.time.setRate(1)));
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  it("holds back the page's own timers", async () => {
    const read = () => page.evaluate(() => ({ seconds: performance.now() / 1_000, ticks: window.pageTicks }));
    const start = await read();
    await page.evaluate(() => lab.run('sleep 4'));
    const end = await read();
    // One a second, not fifty.
    expect(end.ticks - start.ticks).toBeLessThan(5 * (end.seconds - start.seconds));
  });

  it.each([
    [1, 4],
    [60, 60],
  ])("keeps the time of its machines at %i×, even if none of the page's timers fires", async (rate, seconds) => {
    const { stdout, labMs } = await page.evaluate(
      async (wanted, line) => {
        const startMs = lab.time.now;
        window.heldTimers = [];
        await lab.time.setRate(wanted);
        const { stdout } = await lab.run(line);
        await lab.time.setRate(1);
        const held = window.heldTimers;
        window.heldTimers = undefined;
        for (const run of held) run();
        return { stdout, labMs: lab.time.now - startMs };
      },
      rate,
      `sleep ${seconds}; kubectl get nodes --no-headers | awk '{ print $2 }'`,
    );
    expect(stdout).toBe('Ready\nReady\n');
    expect(labMs).toBeGreaterThan(seconds * 900);
  });

  it('has no machine reported as stuck, also while it is paused', async () => {
    await page.evaluate(async () => {
      await lab.time.setRate(0);
      window.pageTicks = 0;
    });
    // The watchdog's timer is held back like the one that counts these ticks.
    await until('the watchdog has had eight rounds', () => page.evaluate(() => window.pageTicks >= 8));
    expect(await page.evaluate(() => window.stuckMachines)).toEqual([]);
  });
});
