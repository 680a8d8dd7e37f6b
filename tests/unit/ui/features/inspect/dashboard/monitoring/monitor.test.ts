import { expect, test } from 'vitest';
import { Monitor } from '../../../../../../../src/ui/features/inspect/dashboard/monitoring/monitor.svelte.ts';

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
