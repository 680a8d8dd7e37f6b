/** The CPU time of a build's simulator. Both processes of a pair share one core, and compile and collect garbage in their only thread. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { Benchmark } from './benchmark.ts';

const PHASES = ['boot', 'two idle minutes', '200 pods'];

/** A container may not be allowed to use core 0. */
const firstCore = (): string => /^Cpus_allowed_list:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]!;

export const simulatorCpuBenchmark: Benchmark = {
  name: 'targets CPU in the simulator, 3+3',
  isSimultaneous: true,
  async runBuild(build, together) {
    const node = [process.execPath, '--expose-gc', '--single-threaded', 'bench/simulator-process.mjs', build.simulator()];
    const child = spawn('taskset', ['--cpu-list', firstCore(), ...node], { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    await once(child, 'spawn');
    const exited = once(child, 'exit').then(() => []);
    const figures: Record<string, number> = {};
    try {
      for (const phase of PHASES) {
        await together();
        child.send(phase);
        const [cost] = (await Promise.race([once(child, 'message'), exited])) as { cpuSeconds: number; heapMiB: number }[];
        if (!cost) throw new Error(`The simulator's process ended during "${phase}".`);
        figures[`${phase}, CPU s`] = cost.cpuSeconds;
        figures[`${phase}, heap afterward, MiB`] = cost.heapMiB;
      }
    } finally {
      child.kill();
    }
    return figures;
  },
};
