/** The processes of a browser that a test started, found in /proc by the profile they run on: to end them all at once, or to count what they cost. */
import { allPids, hasEnded, killAll, readProcessFile, statOf, withDescendants } from '../../scripts/testing/processes.mjs';

export { hasProcesses } from '../../scripts/testing/processes.mjs';

/** Clock ticks per second of /proc on every Linux that Node runs on. */
const TICKS_PER_SECOND = 100;

/** Process ids of the browser that runs on the profile in `folder`, the first being the browser itself, and of everything it started. */
export function processesOf(folder: string): number[] {
  const isBrowser = (pid: number): boolean => {
    const words = readProcessFile(pid, 'cmdline')?.split('\0') ?? [];
    return words.includes(`--user-data-dir=${folder}`) && !words.some((word) => word.startsWith('--type='));
  };
  return withDescendants(allPids().filter(isBrowser));
}

/** The CPU time of a process and its descendants, including those that have ended and were waited for. */
export const familySeconds = (pid: number): number =>
  withDescendants([pid])
    .flatMap((each) => statOf(each).slice(11, 15))
    .reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;

/** Processor time those processes have used so far, in seconds. */
export function processorSeconds(pids: readonly number[]): number {
  const ticks = pids.map((pid) => {
    const stat = statOf(pid);
    return Number(stat[11] ?? 0) + Number(stat[12] ?? 0);
  });
  return ticks.reduce((sum, each) => sum + each, 0) / TICKS_PER_SECOND;
}

/** Ends the browser on a profile as a power cut of the computer would: every process by SIGKILL. Resolves when all are gone. */
export async function killBrowser(folder: string): Promise<void> {
  const pids = processesOf(folder);
  if (pids.length === 0) throw new Error(`no browser runs on ${folder}`);
  killAll(pids);
  while (!pids.every(hasEnded)) await new Promise((resolve) => setTimeout(resolve, 10));
}
