import { expect, it } from 'vitest';
import { autoscalerOf, SCALE, scaleOf, start } from './horizontal-pod-autoscaler/fixtures.ts';
import { IDLE, terminating, type Bench } from './workloads/bench.ts';

function syncAfter(bench: Bench, ms: number, key = 'default/web') {
  bench.nowMs += ms;
  return bench.sync({ key });
}

it('syncs every 15 seconds, however often the autoscaler is queued', async () => {
  const bench = start({}, 1, '300m');
  bench.nowMs += 1_000;
  expect(await syncAfter(bench, 0)).toEqual({ ...IDLE, requeueAfterMs: 15_000 });
  expect(await syncAfter(bench, 10_000)).toEqual({ ...IDLE, requeueAfterMs: 5_000 });
  expect(await syncAfter(bench, 5_000)).toMatchObject({ writes: { length: 2 }, requeueAfterMs: 15_000 });
  expect(await syncAfter(bench, 1_000)).toEqual({ ...IDLE, requeueAfterMs: 14_000 });
});

it('stops syncing a terminating autoscaler, and lets its successor wait a full period', async () => {
  const bench = start({}, 1, '300m');
  await bench.sync();
  bench.put(autoscalerOf({}, terminating));
  expect(await syncAfter(bench, 15_000)).toEqual(IDLE);
  bench.put(autoscalerOf({}, { uid: 'successor' }));
  expect(await bench.sync()).toEqual({ ...IDLE, requeueAfterMs: 15_000 });
});

it("keeps an autoscaler's recommendations when another autoscaler is deleted", async () => {
  const bench = start({}, 4, '10m');
  await bench.sync();
  await syncAfter(bench, 15_000);
  expect(await syncAfter(bench, 300_000, 'default/deleted')).toEqual(IDLE);
  await bench.sync();
  expect(bench.responses.get(SCALE)).toEqual(scaleOf(1));
});
