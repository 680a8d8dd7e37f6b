/**
 * Compares the lab's Helm with the real one, which reaches a simulated cluster over the bridge. The real Helm runs the scenarios alone
 * first. Then the two take turns, in both orders, so each has to read, upgrade and roll back what the other has stored.
 */
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunOutput } from '#lab';
import { attachBridge } from '#lab/bridge';
import { createBridgeServer } from '../../src/lab/bridge/server.ts';
import type { Student } from '../simulation/student.ts';
import { differingLines } from './describe.ts';
import { FILES, SCENARIOS } from './helm-release-steps.ts';
import { bootWithChart, labHelm, runScenario, TRANSCRIPTS_FOLDER, type Helm } from './helm-transcripts.ts';
import type { Report } from './report.ts';
import { createSandbox, findProgram } from './sandbox.ts';

/** While the real Helm runs, lab time advances in these steps, with a pause for its requests after each. */
const STEP_MS = 50;
const PAUSE_MS = 2;
const ATTACH_LIMIT_MS = 20_000;
/** client-go sometimes logs this when Helm stops watching a hook. */
const WATCH_ENDED = /^I\d{4} .* reflector\.go.*context canceled.*\n/gm;

/** Lets lab time pass until a promise that depends on the real world has settled. */
async function whileTimePasses<T>({ simulation }: Student, promise: Promise<T>): Promise<T> {
  const settled = Promise.allSettled([promise]);
  while (!(await Promise.race([settled, sleep(PAUSE_MS)]))) await simulation.run(STEP_MS);
  return promise;
}

/** Returns the bridge's kubeconfig, and a function that closes the bridge. */
async function openBridge(student: Student): Promise<{ kubeconfig: string; close(): void }> {
  const bridge = createBridgeServer();
  const server = createServer((request, response) => bridge.handle(request, response) || response.writeHead(404).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  server.once('upgrade', (request, socket, head) => {
    // This process plays the page, and Node's WebSocket doesn't send the Origin header that a browser would.
    request.headers.origin = origin;
    if (!bridge.upgrade(request, socket, head)) socket.destroy();
  });
  const states = new EventEmitter();
  const tab = attachBridge(student.lab, ({ state }) => states.emit(state), origin);
  await once(states, 'attached', { signal: AbortSignal.timeout(ATTACH_LIMIT_MS) });
  return {
    kubeconfig: await (await fetch(`${origin}/lab/kubeconfig`)).text(),
    close() {
      tab.detach();
      bridge.close();
      server.close();
    },
  };
}

function realHelm(student: Student, folder: string): Helm {
  return (line) => {
    const env = { HOME: folder, KUBECONFIG: join(folder, 'kubeconfig'), TZ: 'UTC' };
    const child = spawn(findProgram('helm')!, line.split(' ').slice(1), { cwd: folder, env });
    const output = Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]).then(
      ([stdout, stderr, [exitCode]]): RunOutput => ({
        stdout,
        stderr: stderr.replace(WATCH_ENDED, ''),
        exitCode: (exitCode as number | null) ?? -1,
      }),
    );
    return {
      pass: (ms) => whileTimePasses(student, sleep(ms)),
      interrupt: () => child.kill('SIGINT'),
      finish: () => whileTimePasses(student, output),
    };
  };
}

/** Runs every scenario in a new cluster. `isReal` says which Helm runs a scenario's nth Helm command. */
async function transcripts(isReal: (turn: number) => boolean): Promise<Map<string, string>> {
  const student = await bootWithChart();
  const sandbox = createSandbox();
  const bridge = await openBridge(student);
  try {
    for (const [path, content] of Object.entries({ ...FILES, kubeconfig: bridge.kubeconfig })) {
      mkdirSync(dirname(join(sandbox.folder, path)), { recursive: true });
      writeFileSync(join(sandbox.folder, path), content, { mode: 0o600 });
    }
    const [real, ours] = [realHelm(student, sandbox.folder), labHelm(student)];
    const results = new Map<string, string>();
    for (const name of Object.keys(SCENARIOS)) {
      let turn = 0;
      results.set(name, await runScenario(student, name, (line) => (isReal(turn++) ? real : ours)(line)));
    }
    return results;
  } finally {
    bridge.close();
    student.lab.close();
    await sandbox.close();
  }
}

/** Writes what the real Helm prints, for the test that needs no binaries. */
export async function recordReleases(): Promise<void> {
  mkdirSync(TRANSCRIPTS_FOLDER, { recursive: true });
  for (const [name, transcript] of await transcripts(() => true)) writeFileSync(`${TRANSCRIPTS_FOLDER}/${name}.txt`, transcript);
}

export async function reportReleases(shownPerStep: number): Promise<Report> {
  const stepsOf = (all: Map<string, string>): string[] => [...all.values()].flatMap((transcript) => transcript.split(/^(?=\$ )/m));
  const expected = stepsOf(await transcripts(() => true));
  const lines: string[] = [];
  let isPassed = true;
  for (const [parity, first] of ['the real Helm', "the lab's Helm"].entries()) {
    const steps = stepsOf(await transcripts((turn) => turn % 2 === parity));
    const differences = expected.flatMap((step, at) =>
      step === steps[at] ? [] : [[step.split('\n')[0]!, ...differingLines(step, steps[at] ?? '').slice(0, shownPerStep)]],
    );
    lines.push(...differences.flat(), `Taking turns, with ${first} first: ${differences.length} of ${expected.length} steps differ.`);
    isPassed &&= differences.length === 0;
  }
  return { isPassed, lines };
}
