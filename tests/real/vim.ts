/** This comparison types the same keys into the lab's vim and into the real Vim, and compares the saved files. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Lab } from '#lab';
import { CURRENT } from '#releases';
import { createLab } from '../../src/lab/library/simulated.ts';
import type { Report } from './report.ts';
import { DOCUMENTS, generateCases, PARTS, RARE_CASES, type VimCase } from './vim-cases.ts';

type Answer = VimCase & { readonly saved: string };

const PARALLEL_VIMS = 6;
const RECORDING = 'tests/real/recorded/vim.jsonl';
const RECORDED_COUNT = 100;
const TARGET = 0.98;
const SIZE = { columns: 80, rows: 24 };

const nameOf = ({ part }: VimCase): string => (part === 'yaml' ? 'case.yaml' : 'case.txt');
const keysOf = ({ steps }: VimCase): string[] => [...steps, '\x1b', '\x1b', ':wq\r'];

/** The keys arrive on standard input, because Vim would undo all changes of a script (-s) at once. -Z rules out shell commands. */
async function editInVim(one: VimCase): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-vim-'));
  try {
    writeFileSync(join(folder, nameOf(one)), DOCUMENTS[one.document]);
    const startup = ['-u', one.part === 'yaml' ? 'DEFAULTS' : 'NONE', '--cmd', 'set nomore backspace=indent,eol,start'];
    const vim = spawn('vim', ['-Z', '-N', '-n', '-i', 'NONE', '--not-a-term', ...startup, nameOf(one)], {
      cwd: folder,
      env: { PATH: process.env.PATH, HOME: folder, TERM: 'xterm', LANG: 'C.UTF-8', LINES: `${SIZE.rows}`, COLUMNS: `${SIZE.columns}` },
      stdio: ['pipe', 'ignore', 'ignore'],
      timeout: 30_000,
    });
    // The input stays open, because Vim exits as soon as it sees the end.
    vim.stdin.write(keysOf(one).join(''));
    await once(vim, 'exit');
    if (vim.killed) throw new Error(`Vim didn't finish ${JSON.stringify(one)}`);
    return readFileSync(join(folder, nameOf(one)), 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Vim sleeps after some messages, so several run at once. */
async function answersOf(cases: readonly VimCase[]): Promise<Answer[]> {
  const answers: Answer[] = [];
  const queue = cases.entries();
  const work = async (): Promise<void> => {
    for (const [at, one] of queue) answers[at] = { ...one, saved: await editInVim(one) };
  };
  await Promise.all(Array.from({ length: PARALLEL_VIMS }, work));
  return answers;
}

export async function openLab(): Promise<Lab> {
  const lab = await createLab({ kubernetesVersion: CURRENT, controlPlanes: 1, workers: 0 });
  await lab.ready;
  return lab;
}

export async function editInLab(lab: Lab, one: VimCase): Promise<string> {
  await lab.files.write(nameOf(one), DOCUMENTS[one.document]);
  const terminal = await lab.terminal(
    SIZE,
    () => Promise.resolve(),
    () => undefined,
  );
  // A person's Escape arrives on its own, unlike the one that starts an arrow key or a paste.
  // eslint-disable-next-line no-control-regex
  const chunks = keysOf(one).flatMap((step) => step.split(/(?<=\x1b)(?!\[|O[A-D])/));
  for (const chunk of [`vim ${one.part === 'wide' ? '-u NONE ' : ''}${nameOf(one)}\r`, ...chunks]) {
    terminal.write(chunk);
    await lab.time.step(chunk.endsWith('\x1b') ? 100 : 10);
  }
  terminal.close();
  return lab.files.readText(nameOf(one));
}

/** Drops every step that the difference doesn't need, and describes the lines that differ. */
async function describeDifference(lab: Lab, one: VimCase): Promise<string> {
  for (let at = one.steps.length - 1; at >= 0; at--) {
    const shorter = { ...one, steps: one.steps.toSpliced(at, 1) };
    if ((await editInVim(shorter)) !== (await editInLab(lab, shorter))) one = shorter;
  }
  const [real, ours] = [(await editInVim(one)).split('\n'), (await editInLab(lab, one)).split('\n')];
  const first = real.findIndex((line, at) => line !== ours[at]);
  const excerpt = (lines: string[]): string => JSON.stringify(lines.slice(first, first + 3).join('\n'));
  return `${one.part} ${one.document} ${JSON.stringify(one.steps)}, line ${first + 1}\n  real ${excerpt(real)}\n  lab  ${excerpt(ours)}`;
}

/** Compares `count` cases of each part. */
export async function reportVim({ seed, count, show }: { seed: string; count: number; show: number }): Promise<Report> {
  const lab = await openLab();
  try {
    const different: VimCase[] = [];
    for (const one of await answersOf(generateCases(seed, count))) if (one.saved !== (await editInLab(lab, one))) different.push(one);
    const lines: string[] = [];
    for (const one of different.slice(0, show)) lines.push(await describeDifference(lab, one));
    const alike = PARTS.map((part) => count - different.filter((one) => one.part === part).length);
    lines.push(`vim: ${PARTS.map((part, at) => `${part} ${alike[at]}/${count}`).join(', ')}`);
    return { lines, isPassed: alike.every((same) => same >= TARGET * count) };
  } finally {
    await lab.close();
  }
}

export async function recordVim(): Promise<void> {
  const answers = await answersOf([...generateCases('recorded', RECORDED_COUNT), ...RARE_CASES]);
  writeFileSync(RECORDING, answers.map((one) => `${JSON.stringify(one)}\n`).join(''));
}

export const readRecording = (): Answer[] =>
  readFileSync(RECORDING, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Answer);
