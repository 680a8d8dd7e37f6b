/** The periods that rounds of attempts make. */
import { expect, test } from 'vitest';
import { periodsOf, withRound, type Stretch } from '../../../../src/lab/visitors/periods.ts';

const ATTEMPTS = { '.': {}, x: { error: 'timeout' }, '?': { error: 'HTTP 500', isUncertain: true } } as const;

/** Each word is one second's round, and each character an attempt. `word*N` repeats a round, and `-` is a second without one. */
function stretchesOf(rounds: string): Stretch[] {
  const words = rounds.split(' ').flatMap((word) => Array<string>(Number(word.split('*')[1] ?? 1)).fill(word.split('*')[0]!));
  return words.reduce<Stretch[]>((stretches, word, second) => {
    const attempts = [...word].map((sign) => ATTEMPTS[sign as keyof typeof ATTEMPTS]);
    return word === '-' ? stretches : withRound(stretches, { wallMs: second * 1_000, attempts });
  }, []);
}

const summary = (stretches: readonly Stretch[]): string =>
  periodsOf(stretches)
    .map(({ state, fromMs, toMs }) => `${state} ${(toMs - fromMs) / 1_000}`)
    .join(', ');

test.each([
  ['one of two replicas', '..*5 x.*50 .*6', 'ok 5, partial 50, ok 5'],
  ['one of ten replicas', '..........*5 ....x.....*50 .........*6', 'ok 5, partial 50, ok 5'],
  ['the only replica', '.*5 x*50 .*6', 'ok 5, failing 50, ok 5'],
  ['the only replica, for a moment', '.*5 x*2 .*6', 'ok 5, failing 2, ok 5'],
  ['two short outages', '.*5 x*2 .*3 x*2 .*6', 'ok 5, failing 2, ok 3, failing 2, ok 5'],
  ['one stray failure', '...*5 .x. ...*6', 'ok 5, partial 1, ok 5'],
  ['two replicas, then the third', '...*5 xx.*9 xxx*6', 'ok 5, partial 9, failing 5'],
  ['errors by chance', '.*9 ? . . ? ? . . . . ? .*11', 'ok 9, partial 10, ok 10'],
  ['errors by chance, then always', '.*9 ? . . ? . ?*20', 'ok 9, partial 4, ok 1, failing 19'],
  ['errors for a moment', '.*9 ?*2 .*11', 'ok 9, failing 2, ok 10'],
  ['time that was not measured', '.*5 -*20 .*5', 'ok 4, ok 4'],
  ['an outage that is long past', 'x*5 .*1900', 'ok 1899'],
])('%s', (_, rounds, expected) => expect(summary(stretchesOf(rounds))).toBe(expected));

test('a period has the counts and the most frequent error', () => {
  expect(periodsOf(stretchesOf('?.. x.. xx.'))).toEqual([
    { fromMs: 0, toMs: 2_000, state: 'partial', attempts: 9, failures: 4, error: 'timeout' },
  ]);
});

test('an interruption leaves a gap, however short it is, and failures by chance are not joined across it', () => {
  const stretches = withRound(stretchesOf('?*3'), { wallMs: 2_000, attempts: [ATTEMPTS['?']] }, true);
  expect(periodsOf(stretches)).toMatchObject([
    { fromMs: 0, toMs: 2_000, isBeforeGap: true },
    { fromMs: 2_000, isAfterGap: true },
  ]);
});
