/** Plays faults on several real clusters side by side. They mostly wait, and only one of them restarts its programs at a time. */
import { setMaxListeners } from 'node:events';
import { cpus } from 'node:os';
import { errorMessage } from '#stdlib';
import { outputOf } from '../flags.ts';
import { RELEASE, type Fault, type Shape } from './fault.ts';
import { play, type Trace } from './play.ts';
import { PORTS_PER_SITE, RealSite } from './real-site.ts';

const RUNS = 3;
/** An idle cluster takes a fifth of a core, and kubectl and restarts take as much again. */
const CLUSTERS = Math.min(8, Math.ceil(1.5 * cpus().length));
/** About how long a cluster takes to heal and settle. */
const HEALING_S = 15;
const LONG_S = 120;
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

async function requireRelease(): Promise<void> {
  const version = await outputOf('kube-apiserver', ['--version']);
  if (!version.includes(`v${RELEASE}.`)) throw new Error(`The faults are compared on ${RELEASE}, but kube-apiserver is ${version.trim()}.`);
}

const keyOf = ({ topology, controlPlanes, members }: Shape): string => `${topology} ${controlPlanes} ${members}`;
const secondsOf = (faults: readonly Fault[]): number => faults.reduce((sum, { endS }) => sum + endS + HEALING_S, 0);

/** Calls `onRun` after each run. If runs fail, it throws only after the others have finished. */
export async function runOnReal(faults: readonly Fault[], onRun: (run: Run) => void, firstPort = FIRST_PORT): Promise<void> {
  await requireRelease();
  // Every probe that hangs listens for the fault's end.
  setMaxListeners(0);
  const longestFirst = [...faults].sort((a, b) => b.endS - a.endS);
  // One round follows the other, so that the busy faults don't coincide. But a very long run mustn't start last.
  const queue = Array.from({ length: RUNS }, () => longestFirst).flat();
  queue.sort((a, b) => Number(b.endS > LONG_S) - Number(a.endS > LONG_S));
  const shapes = [...new Map(faults.map(({ shape }) => [keyOf(shape), shape])).values()].flatMap((shape) => {
    const own = queue.filter((fault) => keyOf(fault.shape) === keyOf(shape));
    const count = Math.min(own.length, Math.max(1, Math.round((CLUSTERS * secondsOf(own)) / secondsOf(queue))));
    return Array.from({ length: count }, () => shape);
  });
  const sites = shapes.map((shape, at) => new RealSite(shape, firstPort + at * PORTS_PER_SITE));
  const failures: string[] = [];
  let healing: Promise<unknown> = Promise.resolve();

  async function work(site: RealSite, shape: Shape): Promise<void> {
    const nextIndex = (): number => queue.findIndex((fault) => keyOf(fault.shape) === keyOf(shape));
    let previous: Fault | undefined;
    for (let trial = 1; nextIndex() >= 0; trial++) {
      const fault = queue.splice(nextIndex(), 1)[0]!;
      try {
        if (previous) {
          const { endS } = previous;
          const healed = healing.then(() => site.heal(endS));
          healing = Promise.allSettled([healed]);
          await healed;
        }
        await site.settle();
        onRun(await timedRun(site, fault, `trial-${trial}`));
      } catch (error) {
        failures.push(`${fault.id}: ${errorMessage(error)}`);
      }
      previous = fault;
    }
    await site.close();
  }

  try {
    await Promise.all(sites.map((site) => site.boot()));
    await Promise.all(sites.map((site, at) => work(site, shapes[at]!)));
  } finally {
    await Promise.all(sites.map((site) => site.close()));
  }
  if (failures.length > 0) throw new Error(failures.join('\n'));
}
