import { expect, test } from 'vitest';
import type { DrillResult } from '#lab';
import { resultText, rowsOf, targetResults, trialTitle, type TrialRow } from '../../../../../src/ui/model/drill/rows.ts';
import { degraded, DOWN, OK, recovered, SHOP_TRIALS, trialOf } from './trials.ts';

const titlesOf = (rows: readonly TrialRow[]): string[] => rows.map(({ trial, names }) => trialTitle(trial, names));

test('puts the worst first, and folds equal results', () => {
  expect(titlesOf(rowsOf(SHOP_TRIALS))).toEqual([
    'Power off worker-2',
    'Power off lb-1',
    'Drain worker-2',
    'Power off worker-1 or worker-3',
    'Power off control-plane-1',
    'Power off control-plane-2 or control-plane-3',
    'Drain worker-1 or worker-3',
  ]);
});

test('a folded row has the longest time of each result, and its worst trial', () => {
  expect(rowsOf(SHOP_TRIALS)[3]).toMatchObject({ visitors: degraded(52), selfHealing: recovered(355), trial: { machine: 'worker-3' } });
});

test('held rows keep their places, and new ones follow', () => {
  const held = ['gone', ...rowsOf(SHOP_TRIALS.slice(0, 1)).map(({ key }) => key)];
  expect(titlesOf(rowsOf(SHOP_TRIALS.slice(0, 3), held))).toEqual(['Power off worker-1 or worker-3', 'Power off worker-2']);
});

test('names several zones', () => {
  expect(trialTitle(trialOf('a', { role: 'zone' }), ['a', 'b', 'c'])).toBe('Power off all of a, b or c');
});

test.each<[DrillResult, string]>([
  [OK, 'No outage'],
  [degraded(50), 'Partly failing for 50 s'],
  [recovered(7), 'Back after 7 s'],
  [recovered(355), 'Back after 5 min 55 s'],
  [{ ...degraded(600), isStillDegraded: true }, 'Still partly failing at the end'],
  [{ ...recovered(600), isStillDegraded: true }, 'Still partly failing at the end'],
  [DOWN, 'Down'],
])('words %o as "%s"', (result, text) => expect(resultText(result)).toBe(text));

test('lists Services and Ingresses, the worst first', () => {
  expect(targetResults(trialOf('worker-1', { ingresses: { 'default/shop': DOWN } })).map(({ kind }) => kind)).toEqual([
    'Ingress',
    'Service',
  ]);
});

test('of equal outcomes the longer one comes first, and a folded row keeps each measure apart', () => {
  const short = trialOf('a', { visitors: recovered(5), changes: degraded(9), foldKey: 'short' });
  const long = trialOf('b', { visitors: recovered(50), changes: degraded(2), foldKey: 'long' });
  expect(titlesOf(rowsOf([short, long]))).toEqual(['Power off b', 'Power off a']);
  expect(rowsOf([short, { ...long, foldKey: 'short' }])).toMatchObject([
    { visitors: recovered(50), changes: degraded(9), selfHealing: OK },
  ]);
});
