/**
 * Runs the transcripts in tests/scenarios that are marked `# recorded:` on a real etcd member, with the real etcdctl and bash.
 * The full suite holds the lab to the same files.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { CLIENT_WARNING, withExit } from '../scenarios/terminals.ts';
import { parseTranscript, plain, writeTranscript, type Step } from '../scenarios/transcript.ts';
import { differingLines } from './describe.ts';
import { outputOf } from './flags.ts';
import { reservePorts, startEtcd } from './real-server.ts';
import type { Report } from './report.ts';
import { createSandbox, findProgram } from './sandbox.ts';

export const ETCDCTL_PROGRAMS = ['etcd', 'etcdctl', 'bash'];

const FOLDER = 'tests/scenarios';
const MOMENT_MS = 1000;
const COMMAND_TIMEOUT_MS = 60_000;
const START_ATTEMPTS = 10;
/** There's no terminal whose echo could be switched off for a password. */
const NO_TERMINAL = /stty: .*\n/g;

/** Drops the last digit of a lease's remaining seconds, which depends on how busy the computer is. */
const roughly = (output: string): string => output.replace(/(?<=(remaining\(|"ttl":)\d)\d/g, '');

interface Running {
  readonly child: ChildProcess;
  readonly output: Promise<string>;
}

/** Each command gets its own bash, which takes over the variables of the one before. */
function startCommand(folder: string, command: string): Running {
  const script = `exec 2>&1; set -a; . ./variables; trap 'export -p > variables.$$; mv variables.$$ variables' EXIT\n${command}`;
  const env = { HOME: folder, PATH: [folder, process.env.PATH].join(delimiter) };
  const child = spawn('bash', ['-c', script], { cwd: folder, env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
  const timer = setTimeout(() => process.kill(-child.pid!, 'SIGKILL'), COMMAND_TIMEOUT_MS);
  const output = Promise.all([text(child.stdout), once(child, 'close')]).then(([printed]) => {
    clearTimeout(timer);
    if (child.signalCode === 'SIGKILL') throw new Error(`"${command}" didn't end within ${COMMAND_TIMEOUT_MS / 1000} s.`);
    return withExit(printed.replace(CLIENT_WARNING, '').replace(NO_TERMINAL, ''), child.exitCode === 130 ? 0 : (child.exitCode ?? 0));
  });
  return { child, output };
}

async function takeStep(folder: string, terminals: Map<string, Running>, { kind, terminal, text, waitMs }: Step): Promise<string> {
  if (kind === 'command') return startCommand(folder, text).output;
  if (kind === 'start') terminals.set(terminal, startCommand(folder, text));
  await sleep(kind === 'wait' ? waitMs : MOMENT_MS);
  if (kind !== 'interrupt') return '';
  const { child, output } = terminals.get(terminal)!;
  if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT');
  return output;
}

/** Returns the transcript with what the real programs print. */
async function runOnReal(source: string, version: string): Promise<string> {
  const transcript = parseTranscript(source.replace(/^# recorded: .*$/m, `# recorded: ${version}`));
  const sandbox = createSandbox();
  const { folder } = sandbox;
  try {
    const endpoint = new URL(startEtcd(sandbox, await reservePorts(undefined))).host;
    // This script takes etcdctl's place, so that no command can reach any etcd but this one.
    const wrapper = `#!/bin/sh\ncase "$*" in *endpoints*|*discovery*) exit 126;; esac\nexec '${findProgram('etcdctl')}' --endpoints=${endpoint} "$@"\n`;
    writeFileSync(join(folder, 'etcdctl'), wrapper, { mode: 0o755 });
    writeFileSync(join(folder, 'variables'), '');
    for (let attempt = 1; !(await startCommand(folder, 'etcdctl endpoint health').output).includes(' is healthy'); attempt++) {
      sandbox.assertRunning();
      if (attempt === START_ATTEMPTS) throw new Error("etcd didn't get healthy.");
    }
    const terminals = new Map<string, Running>();
    const outputs: string[] = [];
    for (const step of transcript.steps) outputs.push((await takeStep(folder, terminals, step)).replaceAll(endpoint, '127.0.0.1:2379'));
    return writeTranscript(transcript, outputs.map(plain()));
  } finally {
    await sandbox.close();
  }
}

async function runAll(): Promise<{ readonly path: string; readonly stored: string; readonly real: string }[]> {
  const version = `etcd ${/Version: (\S+)/.exec(await outputOf('etcd', ['--version']))?.[1]}`;
  const files = readdirSync(FOLDER).map((name) => ({ path: join(FOLDER, name), stored: readFileSync(join(FOLDER, name), 'utf8') }));
  const recorded = files.filter(({ path, stored }) => path.endsWith('.txt') && /^# recorded: etcd/m.test(stored));
  return Promise.all(recorded.map(async (file) => ({ ...file, real: await runOnReal(file.stored, version) })));
}

export async function recordEtcdctl(): Promise<void> {
  for (const { path, real } of await runAll()) writeFileSync(path, real);
}

export async function reportEtcdctl(shown: number): Promise<Report> {
  const lines: string[] = [];
  let [steps, differing] = [0, 0];
  for (const { path, stored, real } of await runAll()) {
    const expected = parseTranscript(stored).steps;
    for (const [index, { typed, output }] of parseTranscript(real).steps.entries()) {
      steps++;
      if (roughly(output) === roughly(expected[index]!.output)) continue;
      if (++differing <= shown)
        lines.push(`${path}: ${typed.join(' ')}`, ...differingLines(output, expected[index]!.output).slice(0, shown));
    }
  }
  return { isPassed: differing === 0, lines: [...lines, `${differing} of ${steps} steps differ.`] };
}
