/** Runs the command lines of helm-cases.yaml with the real Helm or with the lab's, and keeps the recording of the real one. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import type { Student } from '../simulation/student.ts';
import { runWithRealHelm, runInLab, type Output } from './helm-template.ts';

type Files = Readonly<Record<string, string>>;

/** The output of each line of a case. */
export type Outputs = Record<string, Output>;

const RECORDING = 'tests/real/recorded/helm-cases.json';
/** The directory of a case in the lab. The recording names it in place of the real Helm's temporary one. */
const DIRECTORY = '/tmp/case';

const { common, cases } = parse(readFileSync('tests/real/helm-cases.yaml', 'utf8')) as {
  common: Files;
  cases: Record<string, { files?: Files; lines: string[] }>;
};

export const CASE_NAMES = Object.keys(cases);

const filesOf = (name: string): [path: string, text: string][] => Object.entries({ ...common, ...cases[name]!.files });

function runOnReal(name: string): Outputs {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'helm-case-')));
  try {
    for (const [path, text] of filesOf(name)) {
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), text);
    }
    const outputs = cases[name]!.lines.map((line) => [line, runWithRealHelm('sh', ['-c', line], directory)]);
    return JSON.parse(JSON.stringify(Object.fromEntries(outputs)).replaceAll(directory, DIRECTORY)) as Outputs;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Runs a case on a workstation. */
export async function runCase(student: Student, name: string): Promise<Outputs> {
  await student.sh(`cd; rm -rf ${DIRECTORY}`);
  for (const [path, text] of filesOf(name)) await student.settle(student.lab.files.write(`${DIRECTORY}/${path}`, text), 60_000, path);
  const outputs: Outputs = {};
  for (const line of cases[name]!.lines) outputs[line] = await runInLab(student, `cd ${DIRECTORY}; ${line}`);
  return outputs;
}

export const readRecording = (): Record<string, Outputs> => JSON.parse(readFileSync(RECORDING, 'utf8')) as Record<string, Outputs>;

/** Runs all cases with the real Helm, and writes the recording. */
export function recordHelmCases(): void {
  writeFileSync(RECORDING, `${JSON.stringify(Object.fromEntries(CASE_NAMES.map((name) => [name, runOnReal(name)])), null, 2)}\n`);
}
