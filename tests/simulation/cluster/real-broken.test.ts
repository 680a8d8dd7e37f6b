/** Plays each state of tests/real/broken, and expects what the real programs did, apart from the listed differences. */
import { expect, it } from 'vitest';
import { comparerWith, differencesOf } from '../../real/broken/compare.ts';
import { readDifferences, readTraces } from '../../real/broken/recording.ts';
import { STATES } from '../../real/broken/states.ts';
import { readRows, rowOf } from '../../real/broken/table.ts';

const compare = comparerWith(readTraces());
const known = readDifferences();

it.each(STATES.map((state) => [state.id, state] as const))('breaks like the real component: %s', async (id, state) => {
  const comparison = await compare(state);
  expect(differencesOf(comparison)).toEqual(known[id] ?? {});
  expect(readRows(), "the manual's rows").toContain(rowOf(state, comparison.real, comparison.observations));
});
