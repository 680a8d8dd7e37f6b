/** A page with all four figures: its download, the wait after a first click, and its memory. The Lab is measured beside it. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Frame } from 'puppeteer-core';
import type { Figures } from './benchmark.ts';
import { FIRST_COMMAND, withWorkers } from './commands.ts';
import { pageMiB, SHRINKS_WITHIN_MS } from './load.ts';
import { withPlainTab, type PlainTab } from './plain-tab.ts';

const NAMES = ['components', 'stacked', 'external', 'raft'];
/** A machine that is off, or a pod. */
const EFFECT = 'article.is-off, [data-pod]';

async function openFigures({ page, url }: PlainTab): Promise<Frame[]> {
  const tags = NAMES.map((name) => `<tabernetes-lab figure="${name}"></tabernetes-lab>`).join('');
  const html = `<!doctype html><body style="width: 720px"><script src="${url}tabernetes-lab.js"></script>${tags}`;
  const course = createServer((_, response) => response.setHeader('content-type', 'text/html').end(html)).listen(0, '127.0.0.1');
  await once(course, 'listening');
  await page.goto(`http://127.0.0.1:${(course.address() as AddressInfo).port}/`);
  course.close().closeAllConnections();
  const frames = await Promise.all(NAMES.map((name) => page.waitForFrame((frame) => frame.url().includes(`figure=${name}`))));
  await Promise.all(frames.map((frame) => frame.waitForSelector('[data-does=power]')));
  return frames;
}

async function secondsToEffect(frame: Frame): Promise<number> {
  const startMs = performance.now();
  await frame.click('[data-does=act]');
  await frame.waitForSelector(EFFECT);
  return (performance.now() - startMs) / 1_000;
}

async function measureLab(tab: PlainTab): Promise<{ readonly seconds: number; readonly memoryMiB: number }> {
  const { answer } = await tab.boot(withWorkers(3), FIRST_COMMAND);
  await sleep(SHRINKS_WITHIN_MS);
  return { seconds: answer, memoryMiB: pageMiB(tab.profile) };
}

async function measureAll(tab: PlainTab): Promise<{ readonly downloadKiB: number; readonly memoryMiB: number }> {
  const frames = await openFigures(tab);
  const sizes = new Map(tab.served.map(({ path, bytes }) => [path.split('?')[0], bytes]));
  for (const frame of frames) {
    await frame.click('[data-does=act]');
    await frame.waitForSelector('[data-figure=replay], [data-figure=answer]', { timeout: 0 });
  }
  await sleep(SHRINKS_WITHIN_MS);
  return { downloadKiB: [...sizes.values()].reduce((sum, bytes) => sum + bytes, 0) / 1_024, memoryMiB: pageMiB(tab.profile) };
}

export async function figureFigures(site: string): Promise<Figures> {
  const lab = await withPlainTab(site, measureLab);
  const all = await withPlainTab(site, measureAll);
  const waits: Record<string, number> = {};
  for (const [at, name] of NAMES.entries()) {
    const seconds = await withPlainTab(site, async (tab) => secondsToEffect((await openFigures(tab))[at]!));
    waits[`${name}, first click to its effect, s`] = seconds;
    waits[`${name}, the same ÷ a first visit`] = seconds / lab.seconds;
  }
  return {
    'before a click, KiB gzip': all.downloadKiB,
    'first visit of a 3+3 Lab, until kubectl answers, s': lab.seconds,
    ...waits,
    'memory after using all four, MiB': all.memoryMiB,
    'the same ÷ a running 3+3 cluster': all.memoryMiB / lab.memoryMiB,
  };
}
