/** Builds generated kustomizations with the real kubectl and with the lab's. Both must give the same objects in the same order, or fail. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { parseAllDocuments } from 'yaml';
import { kubectl } from '#kubectl';
import { createWorkbench } from '../../unit/os/shell/workbench.ts';
import type { Report } from '../report.ts';
import { findProgram } from '../sandbox.ts';
import { HOME } from '../shell/case.ts';
import { generateCollisions } from './collisions.ts';
import { fieldsOf } from './draft.ts';
import { generateKustomizations, type KustomizeCase } from './generate.ts';

const RECORDING = 'tests/real/recorded/kustomize.json.br';
const SAMPLE_SIZE = 240;
const ALIKE_SHARE_MIN = 0.99;
const SHOWN_FIELDS_MAX = 4;
const SHOWN_LENGTH_MAX = 400;
const TIMEOUT_MS = 30_000;

/** The printed manifests, or the error message. */
export type Outcome = { readonly output: string } | { readonly error: string };

interface Recording {
  /** Identifies the cases that the outcomes belong to. */
  readonly digest: string;
  readonly outcomes: readonly Outcome[];
}

const withoutWarnings = (stderr: string): string => stderr.replace(/^# Warning.*\n/gm, '').trim();

export function buildOnReal({ directory, files }: KustomizeCase): Outcome {
  const cwd = mkdtempSync(join(tmpdir(), 'kustomize-case-'));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), text);
    }
    const env = { HOME: cwd, KUBECONFIG: join(cwd, 'no-kubeconfig') };
    const ran = spawnSync(findProgram('kubectl')!, ['kustomize', directory], { cwd, env, encoding: 'utf8', timeout: TIMEOUT_MS });
    if (ran.error) throw ran.error;
    return ran.status === 0 ? { output: ran.stdout } : { error: withoutWarnings(ran.stderr).replaceAll(cwd, HOME) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

export async function buildInLab(cases: readonly KustomizeCase[]): Promise<Outcome[]> {
  const bench = await createWorkbench({ kubectl });
  const outcomes: Outcome[] = [];
  for (const { directory, files } of cases) {
    bench.machine.files.remove(HOME, { recursive: true });
    for (const [path, text] of Object.entries(files)) {
      bench.machine.files.makeDirectory(posix.dirname(`${HOME}/${path}`), { recursive: true });
      bench.machine.files.write(`${HOME}/${path}`, text);
    }
    const { stdout, stderr, code } = await bench.run(`kubectl kustomize ${directory}`);
    outcomes.push(code === 0 ? { output: stdout } : { error: withoutWarnings(stderr) });
  }
  return outcomes;
}

/** Lists every value in the manifests, with its object's position and kind, and its path. */
function valuesOf(output: string): Set<string> {
  const lines = parseAllDocuments(output).flatMap((document, at) => {
    const object = document.toJS() as { kind: string };
    const leaves = fieldsOf(object).filter(({ value }) => fieldsOf(value).length === 0);
    return leaves.map(({ steps, value }) => `${at} ${object.kind} ${JSON.stringify(steps)}: ${JSON.stringify(value)}`);
  });
  return new Set(lines);
}

/** Returns no lines if the outcomes are alike. */
export function differenceOf(real: Outcome, lab: Outcome): string[] {
  if ('error' in lab && !lab.error.startsWith('error: ')) return [`  the lab crashes: ${lab.error.slice(0, SHOWN_LENGTH_MAX)}`];
  if ('error' in real) return 'error' in lab ? [] : [`  only the real one fails: ${real.error.slice(-SHOWN_LENGTH_MAX)}`];
  if ('error' in lab) return [`  only the lab fails: ${lab.error.slice(-SHOWN_LENGTH_MAX)}`];
  if (real.output === lab.output) return [];
  const realValues = valuesOf(real.output);
  const labValues = valuesOf(lab.output);
  const only = (side: string, own: Set<string>, other: Set<string>): string[] =>
    [...own]
      .filter((line) => !other.has(line))
      .slice(0, SHOWN_FIELDS_MAX)
      .map((line) => `  ${side} ${line}`);
  return [...only('real', realValues, labValues), ...only('lab ', labValues, realValues)];
}

/** Describes each case that differs, with its files, the shortest first. */
async function differencesOf(cases: readonly KustomizeCase[], real: readonly Outcome[]): Promise<string[]> {
  const differences = (await buildInLab(cases)).flatMap((lab, at) => {
    const lines = differenceOf(real[at]!, lab);
    return lines.length > 0 ? [[`Case ${at}: ${JSON.stringify(cases[at])}`, ...lines].join('\n')] : [];
  });
  return differences.sort((a, b) => a.length - b.length);
}

/** Half of the trees use any of kustomize's features, and half are full of colliding names. */
function generateTrees(seed: string, count: number): KustomizeCase[] {
  const collisions = Math.floor(count / 2);
  return [...generateKustomizations(seed, count - collisions), ...generateCollisions(seed, collisions)];
}

export async function reportKustomize(seed: string, count: number, show: number): Promise<Report> {
  const cases = generateTrees(seed, count);
  const real = cases.map(buildOnReal);
  const differences = await differencesOf(cases, real);
  const alike = count - differences.length;
  const built = real.filter((outcome) => 'output' in outcome).length;
  return {
    isPassed: alike >= count * ALIKE_SHARE_MIN,
    lines: [
      ...differences.slice(0, show),
      `${alike} of ${count} kustomizations are alike. The real kubectl builds ${built} of the ${count}.`,
    ],
  };
}

const digestOf = (cases: readonly KustomizeCase[]): string => createHash('sha256').update(JSON.stringify(cases)).digest('hex');

export function recordKustomize(): void {
  const cases = generateTrees('sample', SAMPLE_SIZE);
  const recording: Recording = { digest: digestOf(cases), outcomes: cases.map(buildOnReal) };
  writeFileSync(RECORDING, brotliCompressSync(JSON.stringify(recording)));
}

/** Returns the lab's differences from the recording. */
export function replayKustomize(): Promise<string[]> {
  const cases = generateTrees('sample', SAMPLE_SIZE);
  const { digest, outcomes } = JSON.parse(brotliDecompressSync(readFileSync(RECORDING)).toString()) as Recording;
  if (digest !== digestOf(cases)) throw new Error('The generator has changed. Run: npm run test:real -- --record --only kustomize');
  return differencesOf(cases, outcomes);
}
