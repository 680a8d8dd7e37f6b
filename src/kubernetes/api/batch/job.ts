// Job: pods that run to completion (registry/batch/job).
import { isConditionTrue, maybeParseTime } from '#apimachinery';
import { humanDuration } from '#stdlib';
import { workloadColumns, type Workload } from '../apps/workload.ts';
import { defaultPodSpec } from '../core/pod-defaults.ts';
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Job } from '../types.ts';
import { generatedLabels, uidLabel } from './job-labels.ts';
import { jobValidation } from './job-validation.ts';

const MAX_INT32 = 2 ** 31 - 1;

/** Defaults the status of each onPodConditions pattern to True. Also used for CronJob templates. */
export function defaultFailurePolicy({ podFailurePolicy }: NonNullable<Job['spec']>): void {
  for (const { onPodConditions } of podFailurePolicy?.rules ?? []) for (const pattern of onPodConditions ?? []) pattern.status ||= 'True';
}

function setDefaults(object: Job): void {
  const target = object.spec;
  if (!target) return;
  if (target.completions === undefined && target.parallelism === undefined) target.completions = 1;
  target.parallelism ??= 1;
  target.backoffLimit ??= target.backoffLimitPerIndex === undefined ? 6 : MAX_INT32;
  target.completionMode ??= 'NonIndexed';
  target.suspend ??= false;
  target.manualSelector ??= false;
  target.podReplacementPolicy ??= target.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed';
  defaultFailurePolicy(target);
  if (target.template?.spec) defaultPodSpec(target.template.spec);
}

/** Generates the selector and its labels, unless `manualSelector` is set. */
function generateSelector(object: Job): void {
  const target = object.spec;
  if (!target || target.manualSelector) return;
  const metadata = (target.template.metadata ??= {});
  metadata.labels = { ...generatedLabels(object), ...metadata.labels };
  target.selector = { ...target.selector, matchLabels: { [uidLabel]: object.metadata.uid ?? '', ...target.selector?.matchLabels } };
}

/** Copies the template's labels to a Job that has no labels of its own. */
function defaultLabels(object: Job): void {
  if (Object.keys(object.metadata.labels ?? {}).length === 0) object.metadata.labels = { ...object.spec?.template.metadata?.labels };
}

function statusOf(object: Job): string {
  const conditions = object.status?.conditions;
  if (isConditionTrue(conditions, 'Complete')) return 'Complete';
  if (isConditionTrue(conditions, 'Failed')) return 'Failed';
  if (object.metadata.deletionTimestamp) return 'Terminating';
  if (isConditionTrue(conditions, 'Suspended')) return 'Suspended';
  if (isConditionTrue(conditions, 'FailureTarget')) return 'FailureTarget';
  return isConditionTrue(conditions, 'SuccessCriteriaMet') ? 'SuccessCriteriaMet' : 'Running';
}

function completionsOf(object: Job): string {
  const succeeded = object.status?.succeeded ?? 0;
  const { completions, parallelism = 1 } = object.spec ?? {};
  if (completions !== undefined) return `${succeeded}/${completions}`;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationOf(object: Job, nowMs: number): string {
  const start = maybeParseTime(object.status?.startTime);
  if (start === undefined) return '';
  return humanDuration((maybeParseTime(object.status?.completionTime) ?? nowMs) - start);
}

export const job = defineKind<Job>({
  group: 'batch',
  version: 'v1',
  kind: 'Job',
  plural: 'jobs',
  categories: ['all'],
  schema: 'io.k8s.api.batch.v1.Job',
  storageVersionHash: 'mudhfqk/qZY=',
  subresources: [statusSubresource<Job>('Job')],
  strategy: {
    tracksGeneration: true,
    setDefaults,
    prepareForCreate(object) {
      clearStatus(object);
      generateSelector(object);
      defaultLabels(object);
    },
    prepareForUpdate(object, old) {
      keepOldStatus(object, old);
      defaultLabels(object);
    },
    ...jobValidation,
  },
  columns: [
    nameColumn(),
    textColumn('Status', 'State of the job in one word.', statusOf),
    textColumn('Completions', 'Succeeded pods out of the desired number.', completionsOf),
    textColumn('Duration', 'How long the Job ran, or has been running.', durationOf),
    ageColumn(),
    ...workloadColumns<Job & Workload>(),
  ],
  selectableFields: [{ name: 'status.successful', value: (object) => String(object.status?.succeeded ?? 0) }],
});
