import { describe, expect, it } from 'vitest';
import type { CronJob } from '#api';
import { cronjobController } from '../../../../../src/control-plane/controllers/cronjob.ts';
import { ago, Bench, DENIED, GONE, IDLE, NOW, objectOf, type Fields } from '../workloads/bench.ts';

/** A CronJob that last ran five minutes ago, and is due now. */
const cronJobOf = (spec: object = {}, status: object = {}) =>
  objectOf<CronJob>('cronjobs', 'web', {
    spec: { schedule: '*/5 * * * *', jobTemplate: { spec: {} }, ...spec },
    status: { lastScheduleTime: ago(300), ...status },
  });
const owner = cronJobOf();
const jobOf = (name: string, type?: string, status: object = {}, fields: Fields = { owner }) =>
  objectOf('jobs', name, { status: { conditions: type ? [{ type, status: 'True' }] : [], ...status }, ...fields });
const DUE = `web-${NOW / 60_000}`;
const CREATE = `create Job ${DUE}`;
const CREATED = `Normal SuccessfulCreate: Created job ${DUE}`;
const STATUS = 'status CronJob web';
const requeueAfterMs = 300_100;
const statusOf = (bench: Bench) => bench.get<CronJob>('CronJob').status!;
const activeOf = (bench: Bench) => statusOf(bench).active?.map(({ name }) => name);

describe('starting Jobs', () => {
  it('creates one Job for a scheduled time, and syncs again at the next', async () => {
    const bench = new Bench(cronjobController, [owner]);
    expect(await bench.sync()).toEqual({ writes: [CREATE, STATUS], events: [CREATED], requeueAfterMs });
    expect(statusOf(bench)).toEqual({
      lastScheduleTime: ago(0),
      active: [{ apiVersion: 'batch/v1', kind: 'Job', name: DUE, namespace: 'default', uid: `Job/${DUE}`, resourceVersion: '2' }],
    });
    bench.nowMs += 100_000;
    expect(await bench.sync()).toEqual({ ...IDLE, requeueAfterMs: 200_100 });
  });

  it.each([
    ['Allow', [CREATE, STATUS], [CREATED], ['old', DUE]],
    [
      'Forbid',
      [],
      ['Normal JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid'],
      ['old'],
    ],
    ['Replace', ['delete Job old Background', CREATE, STATUS], ['Normal SuccessfulDelete: Deleted job old', CREATED], [DUE]],
  ])('follows concurrencyPolicy %s while a Job is active', async (concurrencyPolicy, writes, events, active) => {
    const bench = new Bench(cronjobController, [
      cronJobOf({ concurrencyPolicy }, { active: [{ name: 'old', uid: 'Job/old' }] }),
      jobOf('old'),
    ]);
    expect([await bench.sync(), activeOf(bench)]).toEqual([{ writes, events, requeueAfterMs }, active]);
  });

  it('starts a Job under Forbid once the previous one has completed, and records that success', async () => {
    const cronJob = cronJobOf({ concurrencyPolicy: 'Forbid' }, { active: [{ name: 'old', uid: 'Job/old' }] });
    const bench = new Bench(cronjobController, [cronJob, jobOf('old', 'Complete', { completionTime: ago(5) })]);
    expect((await bench.sync()).events).toEqual(['Normal SawCompletedJob: Saw completed job: old, condition: Complete', CREATED]);
    expect([activeOf(bench), statusOf(bench).lastSuccessfulTime]).toEqual([[DUE], ago(5)]);
  });

  it.each([
    [{ suspend: true }, IDLE],
    [{ schedule: '0 0 30 2 *' }, IDLE],
    [
      { schedule: '0 12 * * *', timeZone: 'Europe/Berlin' },
      { ...IDLE, requeueAfterMs: 3_600_100 },
    ],
    [
      { timeZone: 'Mars/Base' },
      { ...IDLE, events: ['Warning UnknownTimeZone: invalid timeZone: "Mars/Base": unknown time zone Mars/Base'] },
    ],
    [
      { schedule: 'daily' },
      { ...IDLE, events: ['Warning UnparseableSchedule: unparseable schedule: "daily" : expected exactly 5 fields, found 1: [daily]'] },
    ],
  ])('starts nothing with %j', async (spec, outcome) => {
    expect(await new Bench(cronjobController, [cronJobOf(spec)]).sync()).toEqual(outcome);
  });

  it.each([
    [60, [CREATE, STATUS]],
    [20, []],
  ])('30 seconds late with a startingDeadlineSeconds of %i, sends %j', async (startingDeadlineSeconds, writes) => {
    const bench = new Bench(cronjobController, [cronJobOf({ startingDeadlineSeconds })]);
    bench.nowMs += 30_000;
    expect((await bench.sync()).writes).toEqual(writes);
  });

  it('warns after more than 100 missed times, and starts the latest', async () => {
    expect((await new Bench(cronjobController, [cronJobOf({}, { lastScheduleTime: ago(86_400) })]).sync()).events).toEqual([
      'Warning TooManyMissedTimes: too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
      CREATED,
    ]);
  });

  it('reports a refused Job, and still writes the rest of the status', async () => {
    const bench = new Bench(cronjobController, [cronJobOf({}, { active: [{ name: 'gone', uid: 'gone' }] })]);
    expect(await bench.sync({ failing: { create: DENIED } })).toEqual({
      writes: [CREATE, STATUS],
      events: ['Normal MissingJob: Active job went missing: gone', 'Warning FailedCreate: Error creating job: denied'],
      error: 'denied',
    });
    expect(statusOf(bench)).toEqual({ lastScheduleTime: ago(300) });
  });

  it.each([
    ['records its own running Job', jobOf(DUE), [DUE], ago(0)],
    ['records only the time of its own finished Job', jobOf(DUE, 'Complete'), undefined, ago(0)],
    ["skips another owner's Job", jobOf(DUE, undefined, {}, {}), undefined, ago(300)],
  ])('if the name is taken, %s', async (_title, job, active, lastScheduleTime) => {
    const bench = new Bench(cronjobController, [owner]);
    bench.store(job);
    expect(await bench.sync({ isStale: true })).toMatchObject({ events: [], requeueAfterMs });
    expect([activeOf(bench), statusOf(bench).lastScheduleTime]).toEqual([active, lastScheduleTime]);
  });
});

describe('pruning Jobs', () => {
  const jobs = [
    ...[2, 4, 1, 3].map((age) => jobOf(`complete-${age}`, 'Complete', { startTime: ago(age) })),
    ...[1, 2].map((age) => jobOf(`failed-${age}`, 'Failed', { startTime: ago(age) })),
    jobOf('running'),
  ];

  it.each([
    [{}, ['complete-4', 'failed-2']],
    [{ successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 2 }, ['complete-4', 'complete-3', 'complete-2']],
    [{ successfulJobsHistoryLimit: 0, failedJobsHistoryLimit: 2 }, ['complete-4', 'complete-3', 'complete-2', 'complete-1']],
    [{ successfulJobsHistoryLimit: 5, failedJobsHistoryLimit: 0 }, ['failed-2', 'failed-1']],
  ])('with %j, deletes %j', async (limits, names) => {
    const bench = new Bench(cronjobController, [cronJobOf({ suspend: true, ...limits }), ...jobs]);
    expect((await bench.sync()).writes).toEqual(names.map((name) => `delete Job ${name} Background`));
  });

  it.each([
    [GONE, 2, undefined],
    [DENIED, 1, 'denied'],
  ])('if deletions fail with %s, tries %i', async (failure, count, error) => {
    const outcome = await new Bench(cronjobController, [cronJobOf({ suspend: true }), ...jobs]).sync({ failing: { delete: failure } });
    expect([outcome.writes.length, outcome.error]).toEqual([count, error]);
  });
});
