import { expect, it } from 'vitest';
import { segmentsOf, verdictOf, verdictText, windowOf } from '../../../../../src/ui/model/visitors/lanes.ts';
import { periods, type Run } from './periods.ts';

/** Reads runs such as `ok 60, failing 6`. */
function laneOf(text: string, lagMs = 0) {
  const runs = text.split(', ').filter(Boolean);
  const changes = periods(...runs.map((run): Run => [run.split(' ')[0] as Run[0], Number(run.split(' ')[1])]));
  return { changes, shown: windowOf({ visits: [], changes, marks: [] }, (changes.at(-1)?.toMs ?? 0) + lagMs) };
}

it.each([
  ['', 'Measuring…', 2],
  ['ok 600', 'No outage', 2],
  ['ok 60, partial 20', 'Partly failing for 20 s', 2],
  ['ok 60, failing 45', 'Down for 45 s', 2],
  ['ok 60, failing 0', 'Down for 1 s', 2],
  ['ok 60, failing 6, ok 30', 'Back after 6 s', 2],
  ['ok 60, partial 55, ok 30', 'Was partly failing for 55 s', 2],
  ['ok 60, partial 5, ok 7', 'Measuring…', 2],
  ['ok 60, partial 5, ok 8', 'Was partly failing for 5 s', 2],
  ['ok 60, partial 20, failing 6, partial 3, ok 30', 'Back after 6 s', 2],
  ['failing 9, ok 30, partial 5, ok 30', 'Was partly failing for 5 s', 2],
  ['ok 60, failing 16, ok 1, failing 1, ok 30', 'Back after 18 s', 2],
  ['ok 60, failing 365, ok 30', 'Back after 6 min 5 s', 8],
  ['failing 60, ok 900, failing 6, ok 30', 'Back after 6 s', 2],
  ['failing 60, ok 100, failing 6, ok 30', 'Back after 6 s', 5],
  ['failing 3000', 'Down for 50 min', 30],
])('judges "%s" as "%s" in a window of %i minutes', (runs, verdict, minutes) => {
  const { changes, shown } = laneOf(runs);
  expect([verdictText(verdictOf(changes, shown)), (shown.toMs - shown.fromMs) / 60_000]).toEqual([verdict, minutes]);
});

it.each([
  ['ok 60', 'Measuring…'],
  ['ok 50, partial 10', 'Measuring…'],
  ['ok 50, failing 10', 'Down for 10 s'],
])('waits for the results after %s while every attempt must fail', (runs, verdict) => {
  const { changes, shown } = laneOf(runs);
  expect(verdictText(verdictOf(changes, shown, true))).toBe(verdict);
});

it('claims nothing about the present once the reports have stopped', () => {
  const { changes, shown } = laneOf('ok 60', 60_000);
  expect(verdictText(verdictOf(changes, shown))).toBe('Not measured');
  expect(segmentsOf(changes, shown, { kind: 'changes', widthPx: 800, hidesCause: false })).toMatchObject([
    { state: 'ok', start: 0, length: 0.5 },
    { state: 'unmeasured', start: 0.5, length: 0.5, label: 'not measured', description: '60 s: not measured.' },
  ]);
});

/** Reads runs such as `failing 50, gap 3, ok 6`. */
function laneWithGaps(text: string) {
  const { changes, shown } = laneOf(text.replaceAll('gap', 'ok'));
  const isGap = text.split(', ').map((run) => run.startsWith('gap'));
  const flagged = changes.map((period, at) => ({
    ...period,
    ...(isGap[at - 1] && { isAfterGap: true as const }),
    ...(isGap[at + 1] && { isBeforeGap: true as const }),
  }));
  return { changes: flagged.filter((_, at) => !isGap[at]), shown };
}

it.each([
  ['ok 60, gap 2', 'Not measured'],
  ['failing 60, gap 2', 'Not measured'],
  ['ok 60, gap 2, ok 20', 'Up for 20 s'],
  ['gap 60, ok 20', 'Up for 20 s'],
  ['ok 60, gap 2, ok 130', 'No outage'],
  ['ok 9, failing 50, gap 30, failing 8', 'Down for ≥ 58 s'],
  ['ok 9, failing 50, gap 30, failing 8, gap 5, failing 2, ok 9', 'Back after ≥ 60 s'],
  ['ok 9, failing 50, gap 30, ok 9', 'Back after ≥ 50 s'],
  ['ok 9, gap 30, partial 7', 'Partly failing for ≥ 7 s'],
  ['ok 9, failing 50, ok 9, gap 30, ok 9', 'Back after 50 s'],
])('counts only what was measured in "%s"', (runs, verdict) => {
  const { changes, shown } = laneWithGaps(runs);
  expect(verdictText(verdictOf(changes, shown))).toBe(verdict);
});

it('draws all time without a measurement as such', () => {
  const { changes, shown } = laneWithGaps('ok 30, gap 30, failing 20, gap 2');
  const segments = segmentsOf(changes, shown, { kind: 'changes', widthPx: 800, hidesCause: false });
  expect(segments.map(({ state, length }) => `${state} ${Math.round(length * 120)}`)).toEqual([
    'unmeasured 38',
    'ok 30',
    'unmeasured 30',
    'failing 20',
    'unmeasured 2',
  ]);
});

it.each([
  [1200, false, ['2,400 of 2,400 served', 'failing: blocked by a NetworkPolicy · 0 of 240 served']],
  [1200, true, ['2,400 of 2,400 served', 'failing · 0 of 240 served']],
  [200, false, ['served', 'failing']],
  [100, false, ['', '60 s']],
])('labels periods in %i px (hiding the cause: %s)', (widthPx, hidesCause, labels) => {
  const all = periods(['ok', 600], ['failing', 60, 'blocked by a NetworkPolicy']);
  const segments = segmentsOf(all, { fromMs: 540_000, toMs: 660_000 }, { kind: 'visits', widthPx, hidesCause });
  expect(segments.map(({ label }) => label)).toEqual(labels);
});

it('places each period in the window, draws nothing for pending results, and counts accepted writes', () => {
  const all = periods(['ok', 20], ['failing', 10], ['ok', 30], ['partial', 55, 'timeout']);
  const segments = segmentsOf(all, { fromMs: 40_000, toMs: 120_000 }, { kind: 'changes', widthPx: 800, hidesCause: false });
  expect(segments).toMatchObject([
    { state: 'ok', start: 0, length: 0.25, description: '30 s: 120 of 120 accepted.' },
    { state: 'partial', start: 0.25, length: 55 / 80, description: '55 s: partly failing: timeout · 165 of 220 accepted.' },
  ]);
});
