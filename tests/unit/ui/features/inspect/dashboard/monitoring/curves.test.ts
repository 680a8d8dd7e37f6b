import { expect, test } from 'vitest';
import {
  timeAxisOf,
  formatWithUnit,
  pathOf,
  scaleOf,
  valuesOf,
} from '../../../../../../../src/ui/features/inspect/dashboard/monitoring/curves.ts';

test('no line crosses a missing sample or NaN', () => {
  const values = valuesOf(timeAxisOf(67_000, 1), [
    [0, '0'],
    [15, '1'],
    [45, 'NaN'],
    [60, '2'],
  ]);
  expect(pathOf(values, { bottom: 0, top: 2 })).toBe('M0 100h0L25 50M100 0h0');
});

test.each([
  [[0], 0, 1],
  [[41, undefined], 0, 50],
  [[-7, 2], -10, 2],
  [[-1], -1, 0],
])('%j is drawn from %d to %d', (values, bottom, top) => {
  expect(scaleOf([{ labels: {}, values }], 0)).toEqual({ bottom, top });
});

test('figures have their unit', () => {
  expect([formatWithUnit(0.00396, 'seconds', '.'), formatWithUnit(1.54, 'seconds', ','), formatWithUnit(0.321, 'share', '.')]).toEqual([
    '4 ms',
    '1,5 s',
    '32 %',
  ]);
});

test.each([
  [5, { fromMs: 3_345_000, toMs: 3_645_000, stepMs: 15_000 }],
  [60, { fromMs: 30_000, toMs: 3_630_000, stepMs: 30_000 }],
])('an axis of %i minutes ends at the last whole step', (minutes, axis) => {
  expect(timeAxisOf(3_659_000, minutes)).toEqual(axis);
});
