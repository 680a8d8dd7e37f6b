/** Reconciles one CronJob. The controller only loads this file once a CronJob exists. */
import { parseSchedule, type CronJob, type Job, type Schedule } from '#api';
import { formatTime, isAlreadyExists, isControlledBy, isNotFound, deepEqual } from '#apimachinery';
import { resources, type EventRecorder, type ReconcileResult, type RestClient } from '#client';
import { errorMessage, timeZoneNamed, type TimeZone } from '#stdlib';
import { dueTime, hasFailed, isJobFinished, jobOf, referenceOf, reviewJobs } from './plan.ts';
import type { ManagerContext } from '../manager/settings.ts';

/** The extra delay of a requeue, so that the scheduled time has definitely passed by then. */
const REQUEUE_MARGIN_MS = 100;

async function deleteJob(client: RestClient, events: EventRecorder, cronJob: CronJob, name: string): Promise<void> {
  try {
    await client.delete(resources.jobs, name, cronJob.metadata.namespace, { propagationPolicy: 'Background' });
    events.event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  } catch (error) {
    if (!isNotFound(error)) throw error;
  }
}

/** Deletes the oldest successful and failed Jobs beyond their history limits. */
async function cleanUp(client: RestClient, events: EventRecorder, cronJob: CronJob, jobs: readonly Job[]): Promise<void> {
  const start = ({ status, metadata }: Job): string => status?.startTime ?? metadata.creationTimestamp ?? '';
  const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cronJob.spec ?? {};
  for (const [limit, isKind] of [
    [successfulJobsHistoryLimit, (job: Job) => isJobFinished(job) && !hasFailed(job)],
    [failedJobsHistoryLimit, hasFailed],
  ] as const) {
    const finished = jobs.filter(isKind).sort((a, b) => (start(a) < start(b) ? -1 : 1));
    for (const job of finished.slice(0, Math.max(0, finished.length - limit))) await deleteJob(client, events, cronJob, job.metadata.name);
  }
}

type Status = NonNullable<CronJob['status']>;

/** Parses a CronJob's schedule and time zone. If either is invalid, it records a warning Event and returns undefined. */
function scheduleOf(events: EventRecorder, cronJob: CronJob): { schedule: Schedule; zone: TimeZone | undefined } | undefined {
  const { schedule: text = '', timeZone } = cronJob.spec ?? {};
  const zone = timeZone === undefined ? undefined : timeZoneNamed(timeZone);
  const warn = (reason: string, message: string): undefined => events.event(cronJob, 'Warning', reason, message) as undefined;
  if (timeZone !== undefined && !zone)
    return warn('UnknownTimeZone', `invalid timeZone: ${JSON.stringify(timeZone)}: unknown time zone ${timeZone}`);
  const { schedule, error = '' } = parseSchedule(text);
  return schedule ? { schedule, zone } : warn('UnparseableSchedule', `unparseable schedule: ${JSON.stringify(text)} : ${error}`);
}

/** One reconcile of a CronJob. The caller writes `status` afterward. */
class Pass {
  constructor(
    private readonly context: ManagerContext,
    private readonly cronJob: CronJob,
    public status: Status,
  ) {}

  private recordEvent(type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.context.events.event(this.cronJob, type, reason, message);
  }

  /** Creates the Job for a scheduled time, subject to the concurrency policy. */
  private async start(dueMs: number): Promise<void> {
    const { client, events } = this.context;
    const { concurrencyPolicy } = this.cronJob.spec!;
    const active = this.status.active ?? [];
    if (concurrencyPolicy === 'Forbid' && active.length > 0)
      return this.recordEvent(
        'Normal',
        'JobAlreadyActive',
        'Not starting job because prior execution is running and concurrency policy is Forbid',
      );
    if (concurrencyPolicy === 'Replace') {
      for (const { name } of active) await deleteJob(client, events, this.cronJob, name ?? '');
      this.status = { ...this.status, active: [] };
    }
    const planned = jobOf(this.cronJob, dueMs);
    let made: Job;
    try {
      made = await client.create(resources.jobs, planned);
      this.recordEvent('Normal', 'SuccessfulCreate', `Created job ${made.metadata.name}`);
    } catch (error) {
      if (!isAlreadyExists(error)) {
        this.recordEvent('Warning', 'FailedCreate', `Error creating job: ${errorMessage(error)}`);
        throw error;
      }
      // An earlier pass may have created the Job without recording it. If it has another owner, skip this run.
      made = await client.get(resources.jobs, planned.metadata.name, planned.metadata.namespace);
      if (!isControlledBy(made, this.cronJob)) return;
    }
    const running = isJobFinished(made) ? [] : [referenceOf(made)];
    this.status = { ...this.status, active: [...(this.status.active ?? []), ...running], lastScheduleTime: formatTime(dueMs) as never };
  }

  /** Starts a Job if one is due, and returns when to requeue. */
  async startDueJob(): Promise<ReconcileResult | undefined> {
    const found = scheduleOf(this.context.events, this.cronJob);
    if (!found || this.cronJob.spec?.suspend) return undefined;
    const nowMs = this.context.clock.wallMs();
    const { dueMs, tooMany, nextMs } = dueTime(this.cronJob, found.schedule, nowMs, found.zone);
    if (tooMany)
      this.recordEvent(
        'Warning',
        'TooManyMissedTimes',
        'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
      );
    if (dueMs !== undefined) await this.start(dueMs);
    return nextMs === undefined ? undefined : { requeueAfterMs: nextMs - nowMs + REQUEUE_MARGIN_MS };
  }
}

const writeStatus = async (client: RestClient, cronJob: CronJob, { active, ...rest }: Status): Promise<void> => {
  const status = { ...(active?.length && { active }), ...rest };
  if (!deepEqual(status, cronJob.status ?? {})) await client.updateStatus(resources.cronjobs, { ...cronJob, status });
};

export async function syncCronJob(context: ManagerContext, cronJob: CronJob, own: readonly Job[]): Promise<ReconcileResult | undefined> {
  const { client, events } = context;
  const { active, lastSuccessfulTime, events: jobEvents } = reviewJobs(cronJob, own);
  for (const { type, reason, message } of jobEvents) events.event(cronJob, type, reason, message);
  await cleanUp(client, events, cronJob, own);
  const reviewed = { ...cronJob.status, active: [...active], ...(lastSuccessfulTime && { lastSuccessfulTime }) } as Status;
  const pass = new Pass(context, cronJob, reviewed);
  try {
    return await pass.startDueJob();
  } finally {
    await writeStatus(client, cronJob, pass.status);
  }
}
