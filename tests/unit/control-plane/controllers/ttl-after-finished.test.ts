import { expect, it } from 'vitest';
import { ttlAfterFinishedController } from '../../../../src/control-plane/controllers/ttl-after-finished.ts';
import { ago, Bench, DENIED, GONE, IDLE, objectOf, terminating, type Fields } from './workloads/bench.ts';

/** A Job whose condition changed a minute ago. */
const jobOf = (ttlSecondsAfterFinished: number | null | undefined, type = 'Complete', status = 'True', fields: Fields = {}) =>
  objectOf('jobs', 'web', {
    spec: { ttlSecondsAfterFinished },
    status: { conditions: [{ type, status, lastTransitionTime: ago(60) }] },
    ...fields,
  });
const DELETED = { ...IDLE, writes: ['delete Job web Foreground Job/web'] };

it.each([
  ['deletes a completed Job and its pods when the TTL ends', [jobOf(60)], DELETED],
  ['deletes a failed Job with a TTL of 0', [jobOf(0, 'Failed')], DELETED],
  ['waits for the rest of the TTL', [jobOf(100)], { ...IDLE, requeueAfterMs: 40_000 }],
  ['keeps a Job without a TTL', [jobOf(undefined)], IDLE],
  ['keeps a Job with a null TTL', [jobOf(null)], IDLE],
  ['keeps a suspended Job', [jobOf(0, 'Suspended')], IDLE],
  ['keeps a Job with Complete=False', [jobOf(0, 'Complete', 'False')], IDLE],
  ['ignores a terminating Job', [jobOf(0, 'Complete', 'True', terminating)], IDLE],
  ['ignores a deleted Job', [], IDLE],
])('%s', async (_title, jobs, outcome) => {
  expect(await new Bench(ttlAfterFinishedController, jobs).sync()).toEqual(outcome);
});

it.each([600, undefined])('keeps a Job whose TTL has changed to %s since it was cached', async (ttl) => {
  const bench = new Bench(ttlAfterFinishedController, [jobOf(0)]);
  bench.store(jobOf(ttl));
  expect(await bench.sync({ isStale: true })).toEqual(IDLE);
});

it.each([
  [GONE, undefined],
  [DENIED, 'denied'],
])('after the deletion fails with %s, the error is %s', async (failure, error) => {
  expect((await new Bench(ttlAfterFinishedController, [jobOf(0)]).sync({ failing: { delete: failure } })).error).toBe(error);
});
