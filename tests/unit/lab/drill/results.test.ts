import { expect, test } from 'vitest';
import { hasBeenServed, worstOf } from '#lab';
import { Gaps, isServed, resultOf, type Period } from '../../../../src/lab/drill/results.ts';

/** Makes consecutive periods from each state and the second at which it ends. */
const periods = (...ends: (readonly [Period['state'], number])[]): Period[] =>
  ends.map(([state, end], at) => ({ state, fromMs: (ends[at - 1]?.[1] ?? 0) * 1_000, toMs: end * 1_000 }));

test.each([
  ['no failure', periods(['ok', 610]), 'ok', 0],
  ['a failure before the trial', periods(['failing', 5], ['ok', 610]), 'ok', 0],
  ['some failures', periods(['ok', 10], ['partial', 60], ['ok', 610]), 'degraded', 50],
  ['an outage', periods(['ok', 10], ['partial', 20], ['failing', 370], ['ok', 610]), 'recovered', 360],
  ['a second outage that lasts', periods(['ok', 10], ['failing', 20], ['ok', 30], ['failing', 608]), 'down', 600],
])('judges %s', (_name, given, outcome, seconds) => {
  expect(resultOf(given, 10_000, 610_000)).toEqual({ outcome, seconds });
});

test.each([
  ['degraded', periods(['ok', 10], ['partial', 608])],
  ['recovered', periods(['ok', 10], ['failing', 20], ['partial', 608])],
])('marks a result that is %s and still fails in part at the end', (outcome, given) => {
  expect(resultOf(given, 10_000, 610_000)).toEqual({ outcome, seconds: 600, isStillDegraded: true });
});

test.each([
  [5_000, 'ok', 0],
  [18_000, 'recovered', 18],
  [undefined, 'down', 600],
])('a gap with 7 s of grace that closes at %s ms is %s', (closedMs, outcome, seconds) => {
  const gaps = new Gaps(7_000);
  gaps.open(0);
  gaps.open(2_000);
  if (closedMs) gaps.close(closedMs);
  expect(gaps.result(0, 600_000)).toEqual({ outcome, seconds });
});

test('the worst result has the worst outcome, and then the most seconds', () => {
  const results = [
    { outcome: 'ok', seconds: 0 },
    { outcome: 'degraded', seconds: 300 },
    { outcome: 'recovered', seconds: 5 },
    { outcome: 'recovered', seconds: 40 },
    { outcome: 'down', seconds: 1 },
  ] as const;
  for (const [at, worst] of results.entries()) expect(worstOf(results.slice(0, at + 1))).toEqual(worst);
  expect(worstOf(results.toReversed())).toEqual({ outcome: 'down', seconds: 1 });
});

test('only the latest period says whether visitors are served, and for how long', () => {
  const recovered = periods(['ok', 100], ['failing', 110], ['ok', 115]);
  expect([isServed(recovered), isServed(recovered.slice(0, 2))]).toEqual([true, false]);
  expect([hasBeenServed(recovered, 5_000), hasBeenServed(recovered, 6_000)]).toEqual([true, false]);
});

test('a rolling drain adds up its failures', () => {
  const states = ['failing', 'ok', 'failing', 'ok'] as const;
  const periods = [0, 2, 32, 35].map((from, at, all) => ({ fromMs: from * 1_000, toMs: (all[at + 1] ?? 60) * 1_000, state: states[at]! }));
  expect([false, true].map((isSummed) => resultOf(periods, 0, 60_000, isSummed).seconds)).toEqual([35, 5]);
});
