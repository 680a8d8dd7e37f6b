/** What the browser on a profile takes of the machine, by Linux's /proc. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { processesOf, processorSeconds } from '../tests/page/browser-processes.ts';
import { until } from '../tests/page/lab-page.ts';

/** A browser is quiet when it used at most so much of one core for so long. */
const QUIET = { percent: 5, ms: 500 };

/** Chromium collects and shrinks each thread's heap once, this long after a page has loaded at the latest. */
export const SHRINKS_WITHIN_MS = 45_000;

/** Per cent of one core that all its processes use in the next `ms`. */
export async function corePercent(profile: string, ms: number): Promise<number> {
  const before = processesOf(profile).map((pid) => [pid, processorSeconds([pid])] as const);
  const startMs = performance.now();
  await sleep(ms);
  // A process that has ended meanwhile tells nothing any more.
  const seconds = before.reduce((sum, [pid, used]) => sum + Math.max(0, processorSeconds([pid]) - used), 0);
  return (seconds / ((performance.now() - startMs) / 1_000)) * 100;
}

/** Waits until the browser's own start is over: the lab is opened in one that runs already, as a student's does. */
export async function untilQuiet(profile: string): Promise<void> {
  await until('a quiet browser', async () => (await corePercent(profile, QUIET.ms)) <= QUIET.percent);
}

/** MiB of the largest renderer, which is the page with its workers; what processes share counts in proportion. */
export function pageMiB(profile: string): number {
  const read = (pid: number, file: string): string => readFileSync(`/proc/${pid}/${file}`, 'utf8');
  const renderers = processesOf(profile).filter((pid) => read(pid, 'cmdline').includes('--type=renderer'));
  return Math.max(...renderers.map((pid) => Number(/^Pss:\s+(\d+)/m.exec(read(pid, 'smaps_rollup'))?.[1]) / 1_024));
}
