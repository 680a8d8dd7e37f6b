/** Plays each fault of tests/real/failover, and expects what a real control plane did, apart from the listed differences. */
import { expect, it } from 'vitest';
import { compareInLab, differingNames, formatComparison } from '../../real/failover/compare.ts';
import { FAULTS } from '../../real/failover/faults.ts';
import { readDifferences, readRuns } from '../../real/failover/recording.ts';
import { readRows, rowOf, withoutLabTimes } from '../../real/failover/table.ts';

const runs = readRuns();
const known = readDifferences();

it.each(FAULTS.map((fault) => [fault.id, fault] as const))('fails over like a real control plane: %s', async (id, fault) => {
  const comparison = await compareInLab(fault, runs);
  expect(differingNames(comparison), formatComparison(comparison, false).join('\n')).toEqual(known[id] ?? []);
  const row = readRows().find(([title]) => title === fault.title);
  expect(withoutLabTimes(row), "the manual's row").toEqual(withoutLabTimes(rowOf(comparison, !known[id])));
});
