/** Runs generated sequences of etcd operations on the real programs, repeats them in the lab, and compares the outcome of each step. */
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { seededRandom } from '#host';
import type { Minor } from '#releases';
import { outputOf } from '../flags.ts';
import type { Report } from '../report.ts';
import { StepGenerator } from './generate.ts';
import { withLabSite } from './lab-site.ts';
import { Operator, PORTS_PER_SITE, type Outcome, type Step } from './operator.ts';
import { withRealSite } from './real-site.ts';

const RECORDING = 'tests/real/recorded/etcd-membership.json.br';
const STEPS = 16;
const SIDE_BY_SIDE = 12;
const RECORDED_SEQUENCES = 24;
/** Below the range from which the kernel picks the ports of outgoing connections. */
const FIRST_PORT = 21_000;

interface Sequence {
  readonly seed: string;
  /** The version of the real etcd. */
  readonly version: string;
  readonly steps: readonly { readonly step: Step; readonly outcome: Outcome }[];
}

/** The real server sometimes notices a call's deadline just before etcdctl does. */
export const withOneDeadline = (text: string): string =>
  text.replace('Error: rpc error: code = Unknown desc = context deadline exceeded', 'Error: context deadline exceeded');

/** Hides two differences that depend on timing alone. */
const withoutTiming = (line: string): string =>
  withOneDeadline(line)
    // Up to 3.5, a learner's refusal has the code Unavailable, so etcdctl repeats a read for longer than the short timeout used here.
    .replace(/(?<=(members|data): Error: )etcdserver: rpc not supported for learner/, 'context deadline exceeded');

function runOnReal(seed: string, version: string, firstPort: number): Promise<Sequence> {
  return withRealSite(firstPort, version, async (site) => {
    const [operator, generator] = [new Operator(site), new StepGenerator(seededRandom(seed))];
    const steps: Sequence['steps'][number][] = [];
    while (steps.length < STEPS) {
      const step = generator.next();
      const outcome = await operator.take(step);
      generator.learn(step, outcome);
      steps.push({ step, outcome });
    }
    return { seed, version, steps };
  });
}

async function runAllOnReal(seed: string, count: number, firstPort = FIRST_PORT): Promise<Sequence[]> {
  const version = /Version: (\S+)/.exec(await outputOf('etcd', ['--version']))![1]!;
  const sequences: Sequence[] = [];
  for (let first = 0; first < count; first += SIDE_BY_SIDE) {
    const batch = Array.from({ length: Math.min(SIDE_BY_SIDE, count - first) }, (_, at) =>
      runOnReal(`${seed}/${first + at}`, version, firstPort + at * PORTS_PER_SITE),
    );
    sequences.push(...(await Promise.all(batch)));
  }
  return sequences;
}

function linesOf({ result, write, running }: Outcome): string[] {
  const answers = Object.entries(running).flatMap(([name, each]) => Object.entries(each).map(([what, text]) => `${name} ${what}: ${text}`));
  return [`result: ${result}`, `write: ${write}`, ...answers].map(withoutTiming);
}

/** Repeats a sequence in the lab. Returns the steps up to the first that differs and its difference, or nothing if all are alike. */
export function differenceInLab({ seed, steps }: Sequence, release: Minor): Promise<string[]> {
  return withLabSite(seed, release, async (site) => {
    const operator = new Operator(site);
    const history = [`Sequence ${seed}:`];
    for (const { step, outcome } of steps) {
      history.push(`  ${JSON.stringify(step)}: ${outcome.result}`);
      const real = linesOf(outcome);
      const lab = linesOf(await operator.take(step));
      const difference = [
        ...real.filter((line) => !lab.includes(line)).map((line) => `  real: ${line}`),
        ...lab.filter((line) => !real.includes(line)).map((line) => `  lab:  ${line}`),
      ];
      if (difference.length > 0) return [...history, ...difference];
    }
    return [];
  });
}

export async function reportMembership(
  seed: string,
  count: number,
  { version, show, port }: { readonly version: Minor; readonly show: number; readonly port: number | undefined },
): Promise<Report> {
  const differences: string[][] = [];
  for (const sequence of await runAllOnReal(seed, count, port)) differences.push(await differenceInLab(sequence, version));
  const differing = differences.filter((lines) => lines.length > 0);
  const summary = `${count - differing.length} of ${count} sequences of ${STEPS} steps are alike.`;
  return { isPassed: differing.length === 0, lines: [...differing.slice(0, show).flat(), summary] };
}

export async function recordMembership(port: number | undefined): Promise<void> {
  writeFileSync(RECORDING, brotliCompressSync(JSON.stringify(await runAllOnReal('sample', RECORDED_SEQUENCES, port))));
}

export const recordedSequences = (): Sequence[] => JSON.parse(brotliDecompressSync(readFileSync(RECORDING)).toString()) as Sequence[];
