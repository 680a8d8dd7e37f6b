/** The curves of the Monitoring page, and what it makes of answers, refusals and silence. */
import { expect, test } from 'vitest';
import { clockOf, figureOf, pathOf, scaleOf, valuesOf } from '../../../src/ui/features/inspect/dashboard/monitoring/curves.ts';
import { Monitor } from '../../../src/ui/features/inspect/dashboard/monitoring/monitor.svelte.ts';

test('no line crosses a missing sample or NaN', () => {
  const values = valuesOf(clockOf(67_000, 1), [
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
  expect([figureOf(0.00396, 'seconds', '.'), figureOf(1.54, 'seconds', ','), figureOf(0.321, 'share', '.')]).toEqual([
    '4 ms',
    '1,5 s',
    '32 %',
  ]);
});

test('the last reading stays through a refusal and through silence, until there is an answer again', async () => {
  const well = () => Promise.resolve(Response.json({ data: { activeTargets: [], alerts: [], result: [] } }));
  let answer = well;
  const monitor = new Monitor(() => answer());
  const seen = () => [monitor.reading?.clock.toMs, monitor.failure];
  await monitor.refresh(15_000, 5, '');
  answer = () => Promise.resolve(Response.json({ message: 'no endpoints' }, { status: 503 }));
  await monitor.refresh(30_000, 5, '');
  expect(seen()).toMatchObject([15_000, { error: { message: 'no endpoints' } }]);
  answer = () => new Promise(() => undefined);
  void monitor.refresh(45_000, 5, '');
  void monitor.refresh(60_000, 5, '');
  expect(seen()).toEqual([15_000, {}]);
  answer = well;
  await monitor.refresh(75_000, 5, '');
  expect(seen()).toEqual([75_000, undefined]);
});
