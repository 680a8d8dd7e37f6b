/** Pure functions that compute a CronJob's scheduled times, its Job and its status. */
import { nextTime, type CronJob, type Job, type Schedule } from '#api';
import { asDouble, formatTime, maybeParseTime, newControllerRef, parseTime } from '#apimachinery';
import type { TimeZone } from '#stdlib';

const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;
/** The most missed schedule times that are counted one by one. */
const MAX_MISSED = 100;

export const isJobFinished = ({ status }: Job): boolean =>
  (status?.conditions ?? []).some(
    (condition) => (condition.type === 'Complete' || condition.type === 'Failed') && condition.status === 'True',
  );
export const hasFailed = ({ status }: Job): boolean =>
  (status?.conditions ?? []).some((condition) => condition.type === 'Failed' && condition.status === 'True');

/** Returns a time between `fromMs` and now that skips most missed times, but never the latest one. */
function skipAhead(schedule: Schedule, fromMs: number, nowMs: number, zone: TimeZone | undefined): number {
  for (let backMs = MINUTE_MS; nowMs - backMs > fromMs; backMs *= 2)
    if ((nextTime(schedule, nowMs - backMs, zone) ?? Infinity) <= nowMs) return nowMs - backMs;
  return fromMs;
}

/**
 * Returns the latest scheduled time that is due, whether too many runs were missed to count, and the next scheduled time. Times are
 * wall-clock milliseconds.
 */
export function dueTime(
  cronJob: CronJob,
  schedule: Schedule,
  nowMs: number,
  zone?: TimeZone,
): { dueMs?: number; tooMany: boolean; nextMs?: number } {
  const { lastScheduleTime } = cronJob.status ?? {};
  const created = parseTime(cronJob.metadata.creationTimestamp!);
  const deadline = cronJob.spec?.startingDeadlineSeconds;
  const earliest = Math.max(
    maybeParseTime(lastScheduleTime) ?? created,
    deadline === undefined ? 0 : nowMs - asDouble(deadline) * SECOND_MS,
  );
  let dueMs: number | undefined;
  let missed = 0;
  let nextMs = nextTime(schedule, earliest, zone);
  while (nextMs !== undefined && nextMs <= nowMs) {
    dueMs = nextMs;
    missed++;
    nextMs = nextTime(schedule, missed > MAX_MISSED ? skipAhead(schedule, nextMs, nowMs, zone) : nextMs, zone);
  }
  return { tooMany: missed > MAX_MISSED, ...(dueMs !== undefined && { dueMs }), ...(nextMs !== undefined && { nextMs }) };
}

/** Builds the Job for a scheduled time. Its name ends with that time in minutes, so a retry can't create a duplicate. */
export function jobOf(cronJob: CronJob, dueMs: number): Job {
  const { jobTemplate } = cronJob.spec!;
  const { labels, annotations } = (jobTemplate.metadata ?? {}) as { labels?: Record<string, string>; annotations?: Record<string, string> };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${cronJob.metadata.name}-${Math.floor(dueMs / MINUTE_MS)}`,
      namespace: cronJob.metadata.namespace ?? '',
      ...(labels && { labels: { ...labels } }),
      annotations: { ...annotations, 'batch.kubernetes.io/cronjob-scheduled-timestamp': formatTime(dueMs) },
      creationTimestamp: formatTime(dueMs),
      ownerReferences: [newControllerRef(cronJob)],
    },
    spec: structuredClone(jobTemplate.spec!),
  } as Job;
}

type CronJobStatus = NonNullable<CronJob['status']>;
type ActiveJob = NonNullable<CronJobStatus['active']>[number];

export interface CronJobEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

/** Returns the still active Jobs, the last success time and the Events to record. Only Jobs in status.active count as active. */
export function reviewJobs(
  { status }: CronJob,
  own: readonly Job[],
): { active: readonly ActiveJob[]; lastSuccessfulTime: string | undefined; events: readonly CronJobEvent[] } {
  const events: CronJobEvent[] = [];
  const known = (status?.active ?? []) as readonly ActiveJob[];
  let lastSuccessfulTime = status?.lastSuccessfulTime as string | undefined;
  for (const job of own) {
    const { name, uid } = job.metadata;
    const isKnown = known.some((reference) => reference.uid === uid);
    if (!isKnown && !isJobFinished(job))
      events.push({
        type: 'Warning',
        reason: 'UnexpectedJob',
        message: `Saw a job that the controller did not create or forgot: ${name}`,
      });
    if (isKnown && isJobFinished(job))
      events.push({
        type: 'Normal',
        reason: 'SawCompletedJob',
        message: `Saw completed job: ${name}, condition: ${hasFailed(job) ? 'Failed' : 'Complete'}`,
      });
    const completed = isJobFinished(job) && !hasFailed(job) ? (job.status?.completionTime as string | undefined) : undefined;
    if (completed && completed > (lastSuccessfulTime ?? '')) lastSuccessfulTime = completed;
  }
  const active = known.filter(({ name, uid }) => {
    const job = own.find(({ metadata }) => metadata.uid === uid);
    if (!job) events.push({ type: 'Normal', reason: 'MissingJob', message: `Active job went missing: ${name ?? ''}` });
    return job !== undefined && !isJobFinished(job);
  });
  return { active, lastSuccessfulTime, events };
}

export const referenceOf = ({ apiVersion, kind, metadata: { name, namespace, uid, resourceVersion } }: Job): ActiveJob => ({
  apiVersion,
  kind,
  name,
  namespace: namespace ?? '',
  uid: uid ?? '',
  resourceVersion: resourceVersion ?? '',
});
