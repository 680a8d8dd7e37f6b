import { describe, expect, it } from 'vitest';
import { parseSchedule, type CronJob, type Job } from '#api';
import { timeZoneNamed } from '#stdlib';
import { dueTime, jobOf, reviewJobs } from '../../../../../src/control-plane/controllers/cronjob/plan.ts';

const cronJobOf = (spec: object = {}, status?: object): CronJob =>
  ({
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'tick', namespace: 'default', uid: 'u', creationTimestamp: '2026-01-01T00:00:30Z' },
    spec: { schedule: '*/5 * * * *', jobTemplate: { metadata: { labels: { app: 'tick' } }, spec: { template: {} } }, ...spec },
    ...(status ? { status } : {}),
  }) as unknown as CronJob;
const due = (cronJob: CronJob, now: string): { due?: string; tooMany: boolean; next?: string } => {
  const { dueMs, nextMs, tooMany } = dueTime(cronJob, parseSchedule(cronJob.spec!.schedule).schedule!, Date.parse(now));
  const text = (ms: number | undefined): string | undefined => (ms === undefined ? undefined : new Date(ms).toISOString().slice(0, 16));
  return { due: text(dueMs), next: text(nextMs), tooMany };
};

describe('when a CronJob is due', () => {
  it('is at the first time after its creation', () => {
    expect(due(cronJobOf(), '2026-01-01T00:04:59Z')).toEqual({ due: undefined, next: '2026-01-01T00:05', tooMany: false });
    expect(due(cronJobOf(), '2026-01-01T00:05:00Z')).toEqual({ due: '2026-01-01T00:05', next: '2026-01-01T00:10', tooMany: false });
  });
  it('is once for several missed times, the last of them', () => {
    const late = cronJobOf({}, { lastScheduleTime: '2026-01-01T00:05:00Z' });
    expect(due(late, '2026-01-01T00:21:00Z')).toMatchObject({ due: '2026-01-01T00:20', tooMany: false });
  });
  it('leaves out what is older than the deadline', () => {
    const late = cronJobOf({ startingDeadlineSeconds: 30 }, { lastScheduleTime: '2026-01-01T00:05:00Z' });
    expect(due(late, '2026-01-01T00:21:00Z').due).toBeUndefined();
  });
  it('says that too many were missed', () => {
    expect(due(cronJobOf({ schedule: '* * * * *' }), '2026-01-01T06:00:00Z')).toMatchObject({ due: '2026-01-01T06:00', tooMany: true });
  });
  it.each([
    ['*/5 * * * *', '2026-01-01T08:22:00Z', { due: '2026-01-01T08:20', next: '2026-01-01T08:25', tooMany: false }],
    ['*/5 * * * *', '2026-01-01T08:27:00Z', { due: '2026-01-01T08:25', next: '2026-01-01T08:30', tooMany: true }],
    ['*/5 * * * *', '2026-01-03T00:03:00Z', { due: '2026-01-03T00:00', next: '2026-01-03T00:05', tooMany: true }],
    ['* 3 * * *', '2026-01-09T12:00:00Z', { due: '2026-01-09T03:59', next: '2026-01-10T03:00', tooMany: true }],
  ])('is the latest missed time of %s at %s, however many were missed', (schedule, now, expected) => {
    expect(due(cronJobOf({ schedule }), now)).toEqual(expected);
  });
  it('includes a time within the deadline', () => {
    expect(due(cronJobOf({ startingDeadlineSeconds: 90 }), '2026-01-01T00:21:00Z').due).toBe('2026-01-01T00:20');
  });
  it('is never for a date that does not exist', () => {
    expect(due(cronJobOf({ schedule: '0 0 30 2 *' }), '2026-01-02T00:00:00Z')).toEqual({ tooMany: false });
  });
});

it('a Job is named after the minute it was due, so that a retry creates no duplicate', () => {
  const job = jobOf(cronJobOf(), Date.parse('2026-01-01T00:05:00Z'));
  expect(job.metadata).toMatchObject({
    name: `tick-${Date.parse('2026-01-01T00:05:00Z') / 60_000}`,
    labels: { app: 'tick' },
    annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': '2026-01-01T00:05:00Z' },
    ownerReferences: [{ kind: 'CronJob', name: 'tick', controller: true }],
  });
});

describe('of the Jobs a CronJob owns', () => {
  const jobNamed = (name: string, condition?: string): Job =>
    ({
      metadata: { name, uid: name },
      status: condition ? { conditions: [{ type: condition, status: 'True' }], completionTime: '2026-01-01T00:06:00Z' } : {},
    }) as unknown as Job;
  const reviewed = (names: string[], ...own: Job[]) =>
    reviewJobs(cronJobOf({}, { active: names.map((name) => ({ name, uid: name })) }), own);

  it('only those it has created count as active', () => {
    const { active, events } = reviewed(['made'], jobNamed('made'), jobNamed('by-hand'));
    expect(active.map(({ name }) => name)).toEqual(['made']);
    expect(events).toEqual([
      { type: 'Warning', reason: 'UnexpectedJob', message: 'Saw a job that the controller did not create or forgot: by-hand' },
    ]);
  });
  it('finished and missing ones are reported and are no longer active', () => {
    const { active, events, lastSuccessfulTime } = reviewed(['done', 'gone'], jobNamed('done', 'Complete'));
    expect([active, lastSuccessfulTime]).toEqual([[], '2026-01-01T00:06:00Z']);
    expect(events.map(({ reason, message }) => `${reason} ${message}`)).toEqual([
      'SawCompletedJob Saw completed job: done, condition: Complete',
      'MissingJob Active job went missing: gone',
    ]);
  });
  it("a failed one isn't a success, and one that has already been seen isn't reported again", () => {
    expect(reviewed(['failed'], jobNamed('failed', 'Failed'), jobNamed('seen', 'Failed'))).toEqual({
      active: [],
      events: [{ type: 'Normal', reason: 'SawCompletedJob', message: 'Saw completed job: failed, condition: Failed' }],
    });
  });
  it('a suspended one is still active', () => {
    expect(reviewed(['a'], jobNamed('a', 'Suspended'))).toEqual({ active: [{ name: 'a', uid: 'a' }], events: [] });
  });
  it("an earlier success doesn't move lastSuccessfulTime back", () => {
    const lastSuccessfulTime = '2026-01-01T00:11:00Z';
    expect(reviewJobs(cronJobOf({}, { lastSuccessfulTime }), [jobNamed('a', 'Complete')])).toMatchObject({ lastSuccessfulTime });
  });
});

it('a schedule follows its time zone, including daylight saving time', () => {
  const { schedule } = parseSchedule('30 2 * * *');
  const next = (zone: string, after: string): string =>
    new Date(dueTime(cronJobOf({}, { lastScheduleTime: after }), schedule!, Date.parse(after), timeZoneNamed(zone)).nextMs!)
      .toISOString()
      .slice(0, 16);
  expect(next('Europe/Berlin', '2026-01-10T00:00:00Z')).toBe('2026-01-10T01:30');
  expect(next('Europe/Berlin', '2026-07-10T00:00:00Z')).toBe('2026-07-10T00:30');
  // There is no 2:30 on the day that daylight saving time starts.
  expect(next('Europe/Berlin', '2026-03-28T12:00:00Z')).toBe('2026-03-30T00:30');
  expect(next('America/New_York', '2026-01-10T00:00:00Z')).toBe('2026-01-10T07:30');
  expect(next('Asia/Kolkata', '2026-01-10T00:00:00Z')).toBe('2026-01-10T21:00');
  expect(next('Australia/Sydney', '2026-01-10T00:00:00Z')).toBe('2026-01-10T15:30');
  expect(timeZoneNamed('Europe/Atlantis')).toBeUndefined();
});

it("a Job gets its CronJob's namespace, and the template's annotations and spec", () => {
  const spec = { backoffLimit: 1, activeDeadlineSeconds: 20, template: {} };
  const cronJob = cronJobOf({ jobTemplate: { metadata: { annotations: { team: 'shop' } }, spec } });
  cronJob.metadata.namespace = 'shop';
  expect(jobOf(cronJob, 0)).toMatchObject({ metadata: { namespace: 'shop', annotations: { team: 'shop' } }, spec });
});
