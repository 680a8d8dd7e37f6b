/** The recorded real runs, one per line, and the list of the observations in which the lab still differs from them. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Fault } from './fault.ts';
import type { Run } from './real-runs.ts';

const RECORDING = 'tests/real/recorded/failover.jsonl';
const DIFFERENCES = 'tests/real/recorded/failover-differences.json';

/** The names of the observations that differ, by the fault's ID. */
export type DifferenceList = Record<string, readonly string[]>;

export const readRuns = (): Run[] =>
  readFileSync(RECORDING, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Run);

export const runsOf = ({ id }: Fault, runs: readonly Run[]): Run[] => runs.filter(({ fault }) => fault === id);

/** Replaces the recorded runs of each fault that has a new one. */
export function writeRuns(runs: readonly Run[]): void {
  const kept = existsSync(RECORDING) ? readRuns().filter(({ fault }) => !runs.some((run) => run.fault === fault)) : [];
  const all = [...kept, ...runs].sort((a, b) => a.fault.localeCompare(b.fault));
  writeFileSync(RECORDING, all.map((run) => `${JSON.stringify(run)}\n`).join(''));
}

export const readDifferences = (): DifferenceList => JSON.parse(readFileSync(DIFFERENCES, 'utf8')) as DifferenceList;

export function writeDifferences(list: DifferenceList): void {
  const entries = Object.entries(list).filter(([, names]) => names.length > 0);
  writeFileSync(DIFFERENCES, `${JSON.stringify(Object.fromEntries(entries.sort()), null, 2)}\n`);
}
