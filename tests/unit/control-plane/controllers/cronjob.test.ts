import { expect, it } from 'vitest';
import { cronjobController } from '../../../../src/control-plane/controllers/cronjob.ts';
import { Bench, CONFLICT, DENIED, GONE, IDLE, objectOf, terminating } from './workloads/bench.ts';

const spec = { schedule: '0 * * * *', jobTemplate: { spec: {} } };
const owner = objectOf('cronjobs', 'web', { spec });

it("queues a Job's CronJob, but no other kind of owner", () => {
  const bench = new Bench(cronjobController, []);
  const jobs = [owner, objectOf('deployments', 'web'), undefined].map((each) => objectOf('jobs', 'a', { owner: each }));
  expect(jobs.map((job) => bench.put(job))).toEqual([['default/web'], [], []]);
});

it.each([
  ['deleted', []],
  ['terminating', [objectOf('cronjobs', 'web', { spec, ...terminating })]],
])('starts no Job for a %s CronJob', async (_title, objects) => {
  expect(await new Bench(cronjobController, objects).sync()).toEqual(IDLE);
});

it.each([
  [GONE, undefined, undefined],
  [CONFLICT, 20, undefined],
  [DENIED, undefined, 'denied'],
])('after the status write fails with %s, requeues in %s ms with the error %s', async (failure, requeueAfterMs, error) => {
  const outcome = await new Bench(cronjobController, [owner]).sync({ failing: { status: failure } });
  expect([outcome.requeueAfterMs, outcome.error]).toEqual([requeueAfterMs, error]);
});
