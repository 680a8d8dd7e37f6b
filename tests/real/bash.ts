/** Types the same keys into the real bash and into the lab, and compares the rendered screens and cursors. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lab } from '#lab';
import { CURRENT } from '#releases';
import { createLab } from '../../src/lab/library/simulated.ts';
import { RenderedScreen } from '../terminal/rendered-screen.ts';
import { openTypist, type Step } from '../terminal/typist.ts';
import { DIALOGUES, generateLineEdits } from './bash-dialogues.ts';
import type { Report } from './report.ts';

export const BASH_PROGRAMS = ['bash', 'less', 'script', 'stty', 'watch'];
export const RECORDED_EDITS = generateLineEdits('recorded', 150);

const RECORDING = 'tests/real/recorded/bash.json';
const SIZE = { columns: 60, rows: 20 };
const PROMPT = 'student@workstation:~$ ';
const PAUSE_MS = 200;
const START_LIMIT_MS = 10_000;
const SHELLS_AT_ONCE = 8;
const EDITS_TARGET = 0.98;

/** These are the ways to a shell in the lab. */
export const ROUTES = { workstation: '', ssh: 'ssh -t worker-1 bash', 'kubectl exec': 'kubectl exec -it shell -- bash' };

const pictureOf = ({ text, cursor }: RenderedScreen): string => `${text} @${cursor.row},${cursor.column}`;

async function typeInBash(steps: readonly Step[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-bash-'));
  const screen = new RenderedScreen(SIZE);
  const env = {
    PATH: process.env['PATH'],
    HOME: folder,
    TERM: 'xterm',
    LANG: 'C.UTF-8',
    INPUTRC: '/dev/null',
    HISTFILE: '',
    LESSHISTFILE: '-',
    HISTCONTROL: 'ignoreboth',
  };
  const command = `tty > .tty; ulimit -c 0; stty iutf8 cols ${SIZE.columns} rows ${SIZE.rows}; PS1='${PROMPT}' exec bash --norc --noprofile`;
  const child = spawn('script', ['-qfc', command, '/dev/null'], { cwd: folder, env });
  child.stdout.setEncoding('utf8').on('data', (text: string) => screen.write(text));
  try {
    for (let waitedMs = 0; !screen.output.includes(PROMPT); waitedMs += await sleep(10, 10))
      if (waitedMs > START_LIMIT_MS) throw new Error(`bash didn't show a prompt: ${screen.output}`);
    for (const step of [...steps, PAUSE_MS]) {
      if (typeof step === 'string') child.stdin.write(step);
      if (typeof step === 'object') {
        screen.xterm.resize(step.columns, step.rows);
        execFileSync('stty', ['-F', readFileSync(join(folder, '.tty'), 'utf8').trim(), 'cols', `${step.columns}`, 'rows', `${step.rows}`]);
      }
      await sleep(typeof step === 'number' ? step : PAUSE_MS);
    }
    await screen.flush();
    return pictureOf(screen);
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true, maxRetries: 5 });
  }
}

async function typeAllInBash(cases: readonly (readonly Step[])[]): Promise<string[]> {
  const pictures: string[] = [];
  while (pictures.length < cases.length)
    pictures.push(...(await Promise.all(cases.slice(pictures.length, pictures.length + SHELLS_AT_ONCE).map(typeInBash))));
  return pictures;
}

/** Starts a cluster with a Debian pod named `shell`. */
export async function startShellLab(): Promise<Lab> {
  const lab = await createLab({ kubernetesVersion: CURRENT, controlPlanes: 1, workers: 1, seed: 7 });
  await lab.ready;
  const { exitCode, stderr } = await lab.run(
    'kubectl run shell --image=debian -- sleep 1d && kubectl wait --for=condition=Ready pod/shell && ' +
      'kubectl exec shell -- sh -c "apt-get update && apt-get install -y less procps"',
  );
  if (exitCode !== 0) throw new Error(stderr);
  return lab;
}

export async function typeInLab(lab: Lab, steps: readonly Step[], login = ''): Promise<string> {
  const typist = await openTypist(lab, (ms) => lab.time.step(ms), SIZE);
  if (login) {
    const shown = await typist.type(`${login}\r`, 500);
    if (!shown.endsWith('#')) throw new Error(`There is no root prompt:\n${shown}`);
  }
  await typist.type(` PS1='${PROMPT}'; history -c; clear\r`, ...steps, 100);
  typist.close();
  return pictureOf(typist.screen);
}

export async function reportBash({ seed, count, show }: { seed: string; count: number; show: number }): Promise<Report> {
  const [dialogues, edits] = [Object.values(DIALOGUES), generateLineEdits(seed, count)];
  const realDialogues = await typeAllInBash(dialogues);
  const parts = [
    ...Object.entries(ROUTES).map(([route, login]) => ({
      name: `dialogues (${route})`,
      cases: dialogues,
      real: realDialogues,
      login,
      target: 1,
    })),
    { name: 'line edits', cases: edits, real: await typeAllInBash(edits), login: '', target: EDITS_TARGET },
  ];
  const lab = await startShellLab();
  const lines: string[] = [];
  let isPassed = true;
  for (const { name, cases, real, login, target } of parts) {
    const differences: string[] = [];
    for (const [index, steps] of cases.entries()) {
      const ours = await typeInLab(lab, steps, login);
      if (ours !== real[index])
        differences.push(`${JSON.stringify(steps)}\n  real ${JSON.stringify(real[index])}\n  lab  ${JSON.stringify(ours)}`);
    }
    const alike = cases.length - differences.length;
    isPassed &&= alike >= target * cases.length;
    lines.push(...differences.slice(0, show), `${alike} of ${cases.length} ${name} are alike.`);
  }
  lab.close();
  return { lines, isPassed };
}

interface Recording {
  readonly dialogues: Readonly<Record<string, string | undefined>>;
  readonly edits: readonly string[];
}

export const readBashRecording = (): Recording => JSON.parse(readFileSync(RECORDING, 'utf8')) as Recording;

export async function recordBash(): Promise<void> {
  const pictures = await typeAllInBash(Object.values(DIALOGUES));
  const dialogues = Object.fromEntries(Object.keys(DIALOGUES).map((name, index) => [name, pictures[index]]));
  writeFileSync(RECORDING, `${JSON.stringify({ dialogues, edits: await typeAllInBash(RECORDED_EDITS) } satisfies Recording, null, 2)}\n`);
}
