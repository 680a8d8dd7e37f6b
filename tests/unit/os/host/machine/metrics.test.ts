import { expect, test } from 'vitest';
import { createMetrics, familyText } from '../../../../../src/os/host/machine/metrics.ts';

test('counters add up by label, and gauges keep their last value', () => {
  const metrics = createMetrics();
  for (const path of ['a', 'b"', 'a']) metrics.counter('gets_total', 'Gets.', ['path']).add(1, path);
  for (const depth of [7, 3]) metrics.gauge('depth', 'Depth.').set(depth);
  expect(metrics.text()).toBe(
    '# HELP gets_total Gets.\n# TYPE gets_total counter\ngets_total{path="a"} 2\ngets_total{path="b\\""} 1\n# HELP depth Depth.\n# TYPE depth gauge\ndepth 3\n',
  );
});

test("a histogram's buckets are cumulative and include their bounds", () => {
  const metrics = createMetrics();
  for (const value of [1, 2, 9]) metrics.histogram('s', 'Seconds.', [1, 5]).observe(value);
  expect(metrics.text()).toContain('s_bucket{le="1"} 1\ns_bucket{le="5"} 2\ns_bucket{le="+Inf"} 3\ns_sum 12\ns_count 3\n');
});

test('a computed family omits samples without a value', () => {
  expect(familyText('up', 'Up.', [[true, { job: 'a' }], [undefined]])).toBe('# HELP up Up.\n# TYPE up gauge\nup{job="a"} 1\n');
});
