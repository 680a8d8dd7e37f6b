/** The table of faults in the manual. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Observation } from './agreement.ts';
import type { Comparison } from './compare.ts';

const MANUAL = 'docs/reference/FAILOVER.md';
const TABLE = /(?<=\| Fault \| Measured \| Real \| Lab \| Agrees \|\n.*\n)(\|.*\n)*/;
const LAB_COLUMN = 3;

function rangeOf(observations: readonly Observation[]): string {
  const times = observations.flatMap(({ seconds }) => seconds ?? []);
  if (times.length === 0) return 'never';
  const first = Math.min(...times).toFixed(1);
  const last = Math.max(...times).toFixed(1);
  const range = first === last ? `${first} s` : `${first} to ${last} s`;
  return times.length < observations.length ? `${range}, or never` : range;
}

export function rowOf({ fault, pairs }: Comparison, isClose: boolean): string[] {
  const shown = fault.shown.map((name) => {
    const pair = pairs.find(({ lab }) => lab.name === name);
    if (!pair) throw new Error(`The fault ${fault.id} has no observation "${name}".`);
    return [name, rangeOf(pair.real), rangeOf([pair.lab])];
  });
  const column = (at: number): string => shown.map((cells) => cells[at]).join('<br>');
  return [fault.title, column(0), column(1), column(2), isClose ? 'yes' : 'no'];
}

/** The lab's times move a little with any change that shifts a timer's phase, and the verdict already bounds them. */
export const withoutLabTimes = (row: readonly string[] = []): string[] => row.filter((_, at) => at !== LAB_COLUMN);

export function readRows(): string[][] {
  const lines = TABLE.exec(readFileSync(MANUAL, 'utf8'))![0].split('\n').filter(Boolean);
  return lines.map((line) => line.slice(2, -2).split(' | '));
}

/** Replaces the rows with the same titles, and appends the others. */
export function writeRows(rows: readonly string[][]): void {
  const byTitle = new Map([...readRows(), ...rows].map((row) => [row[0], `| ${row.join(' | ')} |\n`]));
  writeFileSync(MANUAL, readFileSync(MANUAL, 'utf8').replace(TABLE, [...byTitle.values()].join('')));
}
