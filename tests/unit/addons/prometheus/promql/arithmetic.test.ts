import { expect, test } from 'vitest';
import { OVER_WINDOW } from '../../../../../src/addons/prometheus/promql/arithmetic.ts';

test.each([
  ['rate', 1.8444444444444443],
  ['increase', 110.66666666666666],
  ['delta', 110.66666666666666],
])('%s is %d, to the last digit', (name, expected) => {
  const window = {
    times: [11_112, 26_112, 41_112, 56_112],
    values: [46, 70, 101, 129],
    first: 0,
    last: 3,
    rangeMs: 60_000,
    offsetMs: 0,
    endMs: 60_000,
  };
  expect(OVER_WINDOW[name]!(window, 0)).toBe(expected);
});
