/** Runs the scenarios of helm-server-steps.ts with the real Helm and kubectl on a real control plane, or with the lab's in the lab. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { KubeObject } from '#apimachinery';
import { bootedCluster, type Student } from '../simulation/student.ts';
import { differingLines } from './describe.ts';
import { runFakeKubelets } from './fake-kubelets.ts';
import { SERVER_FILES, SERVER_SCENARIOS } from './helm-server-steps.ts';
import { runInLab, type Output } from './helm-template.ts';
import { stepText } from './helm-transcripts.ts';
import type { RealServer } from './real-server.ts';
import type { Report } from './report.ts';

/** The release of the recorded control plane. The lab replays the recordings on the same one. */
const SERVER_RELEASE = '1.34';

const FOLDER = 'tests/real/recorded/helm-server';
const WRITE_LIMIT_MS = 60_000;

/** Returns the scenarios' files. The objects of the old release lose the fields that a server has to set itself. */
function allFiles(): [path: string, content: string][] {
  const old = JSON.parse(readFileSync('tests/fixtures/old-data/1.1.0-helm-release.json', 'utf8')) as { items: KubeObject[] };
  const items = old.items.map(({ metadata: { name, labels, annotations }, ...rest }) => ({
    ...rest,
    metadata: { name, labels, annotations },
  }));
  return Object.entries({ ...SERVER_FILES, 'old.json': JSON.stringify({ ...old, items }) });
}

async function runScenario(name: string, run: (line: string) => Promise<Output>): Promise<string> {
  const { exitCode, stderr } = await run(`kubectl create namespace ${name} && kubectl config set-context --current --namespace ${name}`);
  if (exitCode !== 0) throw new Error(`The scenario ${name} can't start: ${stderr}`);
  let transcript = '';
  for (const line of SERVER_SCENARIOS[name]!.trim().split(/\n\s*/)) transcript += stepText(line, await run(line));
  return transcript;
}

/** Boots a cluster whose workstation has the scenarios' files. */
export async function bootForServerScenarios(): Promise<Student> {
  const student = await bootedCluster('helm-server', { kubernetesVersion: SERVER_RELEASE, controlPlanes: 1, workers: 1 });
  for (const [path, content] of allFiles()) await student.settle(student.lab.files.write(path, content), WRITE_LIMIT_MS, path);
  return student;
}

export const labTranscript = (student: Student, name: string): Promise<string> => runScenario(name, (line) => runInLab(student, line));

export const recordedTranscript = (name: string): string => readFileSync(`${FOLDER}/${name}.txt`, 'utf8');

/** Runs all scenarios on a real control plane with controllers, and hands over each transcript. */
async function runOnReal(real: RealServer, use: (name: string, transcript: string) => unknown): Promise<void> {
  const { folder } = real.sandbox;
  for (const [path, content] of allFiles()) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const env = { PATH: process.env['PATH'], HOME: folder, KUBECONFIG: join(folder, 'kubeconfig'), TZ: 'UTC' };
  const run = async (line: string): Promise<Output> => {
    const child = spawn('sh', ['-c', line], { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
    const [stdout, stderr, [exitCode]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
    return { stdout, stderr, exitCode: (exitCode as number | null) ?? -1 };
  };
  const stop = new AbortController();
  const runAll = async (): Promise<void> => {
    for (const name of Object.keys(SERVER_SCENARIOS)) await use(name, await runScenario(name, run));
  };
  await Promise.all([runFakeKubelets(real, stop.signal), runAll().finally(() => stop.abort())]);
}

export function recordHelmServer(real: RealServer): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  return runOnReal(real, (name, transcript) => writeFileSync(`${FOLDER}/${name}.txt`, transcript));
}

export async function reportHelmServer(real: RealServer, shownPerScenario: number): Promise<Report> {
  const student = await bootForServerScenarios();
  const lines: string[] = [];
  let isPassed = true;
  await runOnReal(real, async (name, expected) => {
    const actual = await labTranscript(student, name);
    isPassed &&= actual === expected;
    lines.push(
      ...(actual === expected
        ? [`equal     ${name}`]
        : [`DIFFERENT ${name}`, ...differingLines(expected, actual).slice(0, shownPerScenario)]),
    );
  }).finally(() => student.lab.close());
  return { isPassed, lines };
}
