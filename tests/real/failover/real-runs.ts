/** Plays faults on one real cluster at a time, so that nothing else on the machine delays it. */
import { setMaxListeners } from 'node:events';
import { cpus } from 'node:os';
import { errorMessage } from '#stdlib';
import { outputOf } from '../flags.ts';
import { RELEASE, type Fault, type Shape } from './fault.ts';
import { play, type Trace } from './play.ts';
import { RealSite } from './real-site.ts';

export const RUNS = 2;
/** Below the range from which the kernel picks the ports of outgoing connections. */
const FIRST_PORT = 22_000;

export interface Run extends Trace {
  readonly fault: string;
  /** The share of the machine's CPU time that was idle during the run. */
  readonly idleShare: number;
}

function cpuTimes(): { idle: number; total: number } {
  const times = cpus().map((cpu) => cpu.times);
  const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0);
  return { idle: sum(times.map(({ idle }) => idle)), total: sum(times.flatMap((each) => Object.values(each))) };
}

async function timedRun(site: RealSite, fault: Fault, namespace: string): Promise<Run> {
  const before = cpuTimes();
  const trace = await play(site, fault, namespace);
  const after = cpuTimes();
  return { fault: fault.id, idleShare: Number(((after.idle - before.idle) / (after.total - before.total)).toFixed(2)), ...trace };
}

export async function requireRelease(): Promise<void> {
  for (const [program, args] of Object.entries({ 'kube-apiserver': ['--version'], kubectl: ['version', '--client'] })) {
    const version = await outputOf(program, args);
    if (!version.includes(`v${RELEASE}.`)) throw new Error(`This part needs ${RELEASE}, but ${program} is ${version.trim()}.`);
  }
}

const keyOf = ({ topology, controlPlanes, members }: Shape): string => `${topology} ${controlPlanes} ${members}`;

/** Returns the errors of the runs that failed. */
async function runOnSite(site: RealSite, faults: readonly Fault[], onRun: (run: Run) => void): Promise<string[]> {
  const failures: string[] = [];
  const queue = Array.from({ length: RUNS }, () => faults).flat();
  await site.boot();
  for (const [at, fault] of queue.entries()) {
    try {
      if (at > 0) await site.heal(queue[at - 1]!.endS);
      await site.settle();
      onRun(await timedRun(site, fault, `trial-${at + 1}`));
    } catch (error) {
      failures.push(`${fault.id}: ${errorMessage(error)}`);
    }
  }
  return failures;
}

/** Calls `onRun` after each run. If runs fail, it throws only after the others have finished. */
export async function runOnReal(faults: readonly Fault[], onRun: (run: Run) => void, firstPort = FIRST_PORT): Promise<void> {
  await requireRelease();
  // Every probe that hangs listens for the fault's end.
  setMaxListeners(0);
  const failures: string[] = [];
  for (const [key, shape] of new Map(faults.map(({ shape }) => [keyOf(shape), shape]))) {
    const site = new RealSite(shape, firstPort);
    const own = faults.filter((fault) => keyOf(fault.shape) === key);
    failures.push(...(await runOnSite(site, own, onRun).finally(() => site.close())));
  }
  if (failures.length > 0) throw new Error(failures.join('\n'));
}
