/** Times the start of a test fixture until a real kubectl gets an answer: `lab.listen()`, and a real etcd with kube-apiserver. */
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { processorSeconds } from '../tests/page/browser-processes.ts';
import { API_SERVER_PROGRAMS, startRealServer } from '../tests/real/real-server.ts';
import { createSandbox, findProgram } from '../tests/real/sandbox.ts';
import type { Benchmark } from './benchmark.ts';
import { todaysBuild } from './build-of.ts';

interface Cost {
  readonly seconds: number;
  readonly cpuSeconds: number;
}

const run = promisify(execFile);

async function askKubectl(folder: string): Promise<void> {
  const flags = ['--kubeconfig=kubeconfig', '--cache-dir=cache'];
  await run(findProgram('kubectl')!, [...flags, 'get', 'namespace', 'default'], { cwd: folder, env: { HOME: folder } });
}

async function realCost(): Promise<Cost> {
  const server = await startRealServer({ hasControllers: false });
  try {
    const { folder, pids } = server.sandbox;
    const startMs = performance.now();
    await askKubectl(folder);
    return {
      seconds: (server.startupMs + performance.now() - startMs) / 1_000,
      cpuSeconds: processorSeconds([...pids.values()] as number[]),
    };
  } finally {
    await server.close();
  }
}

/** The first lab boots in a new process. The last one resumes a cluster that the same process has prepared, as a suite's second test does. */
async function labCosts(): Promise<{ cold: Cost; prepared: Cost }> {
  const args = [todaysBuild.simulator()];
  const sandbox = createSandbox();
  const child = fork('bench/listen-process.mjs', args, { execArgv: [] });
  const exited = once(child, 'exit');
  async function start(isPrepared: boolean): Promise<Cost> {
    const [startMs, cpuBefore] = [performance.now(), processorSeconds([child.pid!])];
    child.send({ isPrepared });
    const [kubeconfig] = (await Promise.race([once(child, 'message'), exited])) as unknown[];
    if (typeof kubeconfig !== 'string') throw new Error("The lab's process has ended.");
    writeFileSync(join(sandbox.folder, 'kubeconfig'), kubeconfig);
    await askKubectl(sandbox.folder);
    return { seconds: (performance.now() - startMs) / 1_000, cpuSeconds: processorSeconds([child.pid!]) - cpuBefore };
  }
  try {
    const cold = await start(false);
    await start(true);
    return { cold, prepared: await start(true) };
  } finally {
    child.kill();
    await Promise.all([exited, sandbox.close()]);
  }
}

const missing = [...API_SERVER_PROGRAMS, 'kubectl'].filter((name) => !findProgram(name));

export const listenBenchmark: Benchmark = {
  name: 'listen: until a real kubectl gets an answer',
  skipReason: missing.length > 0 ? `PATH has no ${missing.join(', ')}.` : undefined,
  async run() {
    const { cold, prepared } = await labCosts();
    const real = await realCost();
    return {
      'real etcd and kube-apiserver, s': real.seconds,
      'real etcd and kube-apiserver, CPU s': real.cpuSeconds,
      'lab in a new process, s': cold.seconds,
      'lab in a new process, CPU s': cold.cpuSeconds,
      'lab in a new process, times as fast': real.seconds / cold.seconds,
      'lab prepared in the same process, s': prepared.seconds,
      'lab prepared in the same process, CPU s': prepared.cpuSeconds,
      'lab prepared in the same process, times as fast': real.seconds / prepared.seconds,
    };
  },
};
