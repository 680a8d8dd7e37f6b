/** Runs the command lines of yq-cases.yaml with the real yq (Mike Farah's, on the PATH) and with the lab's. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { yq } from '../../src/os/shell/yq/yq.ts';
import { createWorkbench, type Ran } from '../unit/os/shell/workbench.ts';
import type { Report } from './report.ts';

const RECORDING = 'tests/real/recorded/yq.json';

const { files, lines } = parse(readFileSync('tests/real/yq-cases.yaml', 'utf8')) as { files: Record<string, string>; lines: string };

export const YQ_LINES: readonly string[] = lines.split('\n').filter((line) => line && !line.startsWith('#'));

/** Runs a line in a new directory with the cases' files. The real yq's log lines have timestamps, so they're left out. */
export function runWithRealYq(line: string): Ran {
  const cwd = mkdtempSync(join(tmpdir(), 'yq-case-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', line], {
      cwd,
      encoding: 'utf8',
      env: { PATH: process.env['PATH'] },
    });
    return { stdout, stderr: stderr.replace(/^time=.*\n/gm, ''), code: status ?? -1 };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

export async function runWithLabYq(line: string): Promise<Ran> {
  const bench = await createWorkbench({ yq });
  for (const [name, text] of Object.entries(files)) bench.machine.files.write(`/home/student/${name}`, text);
  return bench.run(line);
}

function realAnswers(): Record<string, Ran> {
  if (!runWithRealYq('yq --version').stdout.includes('mikefarah')) throw new Error("The yq on the PATH must be conda-forge's go-yq.");
  return Object.fromEntries(YQ_LINES.map((line) => [line, runWithRealYq(line)]));
}

export const readYqRecording = (): Record<string, Ran> => JSON.parse(readFileSync(RECORDING, 'utf8')) as Record<string, Ran>;

export function recordYq(): void {
  writeFileSync(RECORDING, `${JSON.stringify(realAnswers(), null, 2)}\n`);
}

/** Compares stdout, stderr and the exit code, and lists the first `show` differences. */
export async function reportYq(show: number): Promise<Report> {
  const differences: string[] = [];
  for (const [line, real] of Object.entries(realAnswers())) {
    const lab = await runWithLabYq(line);
    if (!isDeepStrictEqual(lab, real)) differences.push(`${line}\n  real: ${JSON.stringify(real)}\n  lab:  ${JSON.stringify(lab)}`);
  }
  const summary = `yq: ${YQ_LINES.length - differences.length} of ${YQ_LINES.length} command lines are alike`;
  return { lines: [summary, ...differences.slice(0, show)], isPassed: differences.length === 0 };
}
