import { expect, test } from 'vitest';
import { parseScrape, usageOf } from '../../../../src/addons/metrics-server/usage.ts';

const LABELS = '{container="app",namespace="shop",pod="web"}';
const scrape = (cpuSeconds: number, atMs: number) =>
  parseScrape(`container_cpu_usage_seconds_total${LABELS} ${cpuSeconds}\ncontainer_memory_working_set_bytes${LABELS} 2.048e+06\n`, atMs);

test('CPU usage is the rate between two scrapes, and memory is the last value', () => {
  expect(usageOf(scrape(1, 0), scrape(4, 15_000), 'shop/web/app')).toEqual({ cpu: '200000000n', memory: '2000Ki' });
});

test.each([
  ['the first scrape', undefined],
  ['a restart', scrape(9, 0)],
])('there is no usage after %s', (_, before) => {
  expect(usageOf(before, scrape(4, 15_000), 'shop/web/app')).toBeUndefined();
});
