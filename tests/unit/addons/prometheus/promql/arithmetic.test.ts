import { expect, test } from 'vitest';
import { OVER_WINDOW } from '../../../../../src/addons/prometheus/promql/arithmetic.ts';
import { ask } from '../fixtures.ts';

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

test.each([
  ['rate(hits[1m])', 'a x 1; b x 3'],
  ['rate(hits[10s])', ''],
  // 40 in the 50 s between its samples, stretched to 60 s.
  ['increase(reset[1m])', '48'],
  // A counter is stretched back to zero only, a gauge by half an interval.
  ['increase(young[1m])', '21'],
  ['delta(young[1m])', '25'],
  ['irate(reset[1m])', '1'],
  ['idelta(hits[1m])', 'a x 10; b x 30'],
  ['deriv(hits[1m])', 'a x 1; b x 3'],
  ['present_over_time(gone[5m])', '1'],
  ['stddev(hits)', '100'],
  ['changes(reset[1m])', '5'],
  ['resets(reset[1m])', '1'],
  ['avg_over_time(reset[1m])', '35'],
  ['count_over_time(gone[5m])', '5'],
  ['predict_linear(hits[1m], 100)', 'a x 200; b x 600'],
  ['histogram_quantile(0.5, sum by (le) (rate(wait[1m])))', '2'],
  ['histogram_quantile(0.9, wait)', '3'],
  ['max(hits) - min(hits) / count(hits)', '250'],
  ['200 < hits', 'hits b x 300'],
  ['hits > bool 200', 'a x 0; b x 1'],
  ['vector(-2 ^ 2 + 2 ^ 3 ^ 2 - 1 - 1)', '506'],
])('%s gives %s', (query, expected) => expect(ask(query)).toBe(expected));
