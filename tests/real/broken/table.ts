/** The table of states in the manual. */
import { readFileSync, writeFileSync } from 'node:fs';
import { agrees, differs, exitOf, type Observation } from './agreement.ts';
import type { Trace } from './play.ts';
import type { State } from './state.ts';
import { STATES } from './states.ts';

const MANUAL = 'docs/reference/BROKEN-COMPONENTS.md';
const TABLE = /(?<=\| Component \| State \| The real one \| Agrees \| What differs \|\n.*\n)(\|.*\n)*/;

function outcomeOf(trace: Trace): string {
  const failing = Object.entries(trace.health).filter(([, health]) => health !== '200');
  if (trace.exitCode !== undefined || failing.length === 0) return exitOf(trace);
  return `fails ${failing.map(([url]) => `\`${new URL(url).pathname}\``).join(', ')}`;
}

export function rowOf({ component, title }: State, real: Trace, observations: readonly Observation[]): string {
  const names = observations.filter(differs).map(({ name }) => name);
  return `| ${[component, title, outcomeOf(real), agrees(observations) ? 'yes' : 'no', names.join(', ')].join(' | ')} |\n`;
}

export const readRows = (): string[] => TABLE.exec(readFileSync(MANUAL, 'utf8'))![0].match(/.*\n/g) ?? [];

/** Replaces the rows of the same states, and drops those of states that no longer exist. */
export function writeRows(rows: readonly string[]): void {
  const known = [...rows, ...readRows()];
  const ordered = STATES.flatMap(({ component, title }) => known.find((row) => row.startsWith(`| ${component} | ${title} |`)) ?? []);
  writeFileSync(
    MANUAL,
    readFileSync(MANUAL, 'utf8').replace(TABLE, () => ordered.join('')),
  );
}
