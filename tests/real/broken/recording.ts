/** The real programs' traces, one per line, and the list of the observations in which the lab still differs from them. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { errorMessage } from '#stdlib';
import { requireRelease } from '../failover/real-runs.ts';
import { play, type Trace } from './play.ts';
import { RealSite } from './real-site.ts';
import type { State } from './state.ts';

const RECORDING = 'tests/real/recorded/broken.jsonl';
const DIFFERENCES = 'tests/real/recorded/broken-differences.json';

/** Both sides' values, by the observation's name. */
export type Differences = Record<string, { readonly real: string; readonly lab: string }>;

export const readDifferences = (): Record<string, Differences> =>
  JSON.parse(readFileSync(DIFFERENCES, 'utf8')) as Record<string, Differences>;

export function writeDifferences(byState: Record<string, Differences>): void {
  const entries = Object.entries(byState).filter(([, differences]) => Object.keys(differences).length > 0);
  writeFileSync(DIFFERENCES, `${JSON.stringify(Object.fromEntries(entries.sort(([a], [b]) => a.localeCompare(b))), null, 2)}\n`);
}

export function readTraces(): Trace[] {
  const lines = existsSync(RECORDING) ? readFileSync(RECORDING, 'utf8').trimEnd().split('\n') : [];
  return lines.map((line) => JSON.parse(line) as Trace);
}

export function writeTrace(trace: Trace): void {
  const all = [...readTraces().filter(({ state }) => state !== trace.state), trace].sort((a, b) => a.state.localeCompare(b.state));
  writeFileSync(RECORDING, all.map((each) => `${JSON.stringify(each)}\n`).join(''));
}

/** Calls `onTrace` after each state. If states fail, it throws only after the others have finished. */
export async function playOnReal(states: readonly State[], onTrace: (trace: Trace) => void): Promise<void> {
  await requireRelease();
  const site = new RealSite();
  const failures: string[] = [];
  try {
    await site.boot();
    for (const state of states) {
      const startMs = Date.now();
      try {
        await site.reset(state);
        onTrace(await play(site, state));
        console.log(`The real programs played ${state.id} in ${Math.round((Date.now() - startMs) / 1_000)} s.`);
      } catch (error) {
        failures.push(`${state.id}: ${errorMessage(error)}`);
      }
    }
  } finally {
    await site.close();
  }
  if (failures.length > 0) throw new Error(failures.join('\n'));
}
