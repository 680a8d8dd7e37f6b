import { expect, it } from 'vitest';
import type { Pod } from '#api';
import { jobController } from '../../../../src/control-plane/controllers/job.ts';
import { jobOf, jobPod, TRACKING } from './job/fixtures.ts';
import { Bench, CONFLICT, DENIED, GONE, objectOf, podOf, terminating } from './workloads/bench.ts';

const ended = (type: string, status = 'True') => jobOf({}, { conditions: [{ type, status }] });

it.each([
  ['is gone', []],
  ['is terminating', [jobOf({}, {}, terminating)]],
  ['is complete', [ended('Complete')]],
  ['has failed', [ended('Failed')]],
])('only removes tracking finalizers when the Job %s', async (_title, jobs) => {
  const bench = new Bench(jobController, [
    ...jobs,
    jobPod('running', 'Ready'),
    jobPod('succeeded', 'Succeeded', { finalizers: [TRACKING, 'example.com/hold'] }),
    jobPod('failed', 'Failed'),
    jobPod('deleted', 'Ready', terminating),
    jobPod('untracked', 'Failed', { finalizers: [] }),
    jobPod('of-other-job', 'Failed', { owner: objectOf('jobs', 'other') }),
    jobPod('of-other-kind', 'Failed', { owner: objectOf('replicasets', 'web') }),
  ]);
  const released = ['running', 'succeeded', 'failed', 'deleted'];
  expect(await bench.sync()).toEqual({ writes: released.map((name) => `patch Pod ${name}`), events: [] });
  expect(bench.get<Pod>('Pod', 'succeeded').metadata.finalizers).toEqual(['example.com/hold']);
});

it('keeps running a Job with Complete=False', async () => {
  expect((await new Bench(jobController, [ended('Complete', 'False')]).sync()).writes).toContain('create Pod web-1');
});

it.each([
  [GONE, undefined],
  [DENIED, 'denied'],
])("after removing a deleted Job's finalizer fails with %s, the error is %s", async (failure, error) => {
  expect((await new Bench(jobController, [jobPod('a', 'Ready')]).sync({ failing: { patch: failure } })).error).toBe(error);
});

it.each([
  [GONE, {}],
  [CONFLICT, { requeueAfterMs: 10 }],
  [DENIED, { error: 'denied' }],
])('after the status write fails with %s, the result is %j', async (failure, result) => {
  const bench = new Bench(jobController, [jobOf({ parallelism: 0 })]);
  expect(await bench.sync({ failing: { status: failure } })).toEqual({ writes: ['status Job web'], events: [], ...result });
});

it("adopts a matching orphan unless it's terminating", async () => {
  const bench = new Bench(jobController, [jobOf({ parallelism: 1 })]);
  const orphans = [podOf('a'), podOf('other', 'Ready', { labels: {} }), podOf('deleted', 'Ready', terminating)];
  expect(orphans.map((pod) => bench.put(pod))).toEqual([['default/web'], [], []]);
  expect((await bench.sync()).writes).toEqual(['patch Pod a', 'status Job web']);
});
