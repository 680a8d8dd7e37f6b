// CronJob: Jobs made on a schedule (registry/batch/cronjob).
import { ageOf, formatLabelSelector, invalid, notSupported, path, required, type FieldError } from '#apimachinery';
import { timeZoneNamed } from '#stdlib';
import type { Release } from '#releases';
import { validateNotNegative } from '../apps/workload.ts';
import { defaultPodSpec } from '../core/pod-defaults.ts';
import { defineKind } from '../define-kind.ts';
import { goSyntax } from '../go/syntax.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, integerColumn, nameColumn, textColumn } from '../tables.ts';
import type { CronJob, Job } from '../types.ts';
import { defaultFailurePolicy } from './job.ts';
import { validateJobTemplate } from './job-validation.ts';
import { parseSchedule } from './schedule.ts';
import type { ValidationContext } from '../kind.ts';

const spec = path('spec');
/** A CronJob's Jobs get a suffix of eleven characters. */
const maxNameLength = 52;

function setDefaults(object: CronJob): void {
  const target = object.spec;
  if (!target) return;
  target.concurrencyPolicy ||= 'Allow';
  target.suspend ??= false;
  target.successfulJobsHistoryLimit ??= 3;
  target.failedJobsHistoryLimit ??= 1;
  if (target.jobTemplate?.spec) defaultFailurePolicy(target.jobTemplate.spec as NonNullable<Job['spec']>);
  const pod = target.jobTemplate?.spec?.template?.spec;
  if (pod) defaultPodSpec(pod);
}

type CronJobSpec = NonNullable<CronJob['spec']>;

function validateSchedule(schedule: string, timeZone: string | undefined, allowsZone: boolean): FieldError[] {
  const at = spec.child('schedule');
  if (!schedule) return [required(at)];
  const { error } = parseSchedule(schedule);
  const errors = error === undefined ? [] : [invalid(at, schedule, error)];
  if (!schedule.includes('TZ')) return errors;
  if (!allowsZone) errors.push(invalid(at, schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'));
  else if (timeZone !== undefined) errors.push(invalid(at, schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule'));
  return errors;
}

function validateTimeZone(timeZone: string | undefined): FieldError[] {
  const at = spec.child('timeZone');
  if (timeZone === undefined) return [];
  if (timeZone === '') return [invalid(at, timeZone, 'timeZone must be nil or non-empty string')];
  if (timeZone.toLowerCase() === 'local')
    return [invalid(at, timeZone, 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones')];
  return timeZoneNamed(timeZone) ? [] : [invalid(at, timeZone, `unknown time zone ${timeZone}`)];
}

function validateTemplate(template: CronJobSpec['jobTemplate'], release: Release): FieldError[] {
  const at = spec.child('jobTemplate', 'spec');
  const target = template.spec ?? { template: {} };
  const errors = validateJobTemplate(target, at, release);
  if (target.selector)
    errors.push(invalid(at.child('selector'), goSyntax('*v1.LabelSelector', target.selector), '`selector` will be auto-generated'));
  if (target.manualSelector) errors.push(notSupported(at.child('manualSelector'), true, ['nil', 'false']));
  return errors;
}

function validateSpec(target: CronJobSpec, release: Release, old?: CronJobSpec): FieldError[] {
  const { schedule, timeZone, concurrencyPolicy, startingDeadlineSeconds, jobTemplate } = target;
  const policies = ['Allow', 'Forbid', 'Replace'];
  const errors = [
    ...validateSchedule(schedule, timeZone, old?.schedule.includes('TZ') ?? false),
    ...validateNotNegative(startingDeadlineSeconds, spec.child('startingDeadlineSeconds')),
    ...(old && old.timeZone === timeZone ? [] : validateTimeZone(timeZone)),
  ];
  if (concurrencyPolicy && !policies.includes(concurrencyPolicy))
    errors.push(notSupported(spec.child('concurrencyPolicy'), concurrencyPolicy, policies));
  errors.push(...validateTemplate(jobTemplate ?? {}, release));
  for (const name of ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit'] as const)
    errors.push(...validateNotNegative(target[name], spec.child(name)));
  return errors;
}

function validate(object: CronJob, { release }: ValidationContext): FieldError[] {
  const { name } = object.metadata;
  const errors = validateSpec(object.spec ?? ({} as CronJobSpec), release);
  if (name.length > maxNameLength) errors.push(invalid(path('metadata', 'name'), name, `must be no more than ${maxNameLength} characters`));
  return errors;
}

const containers = (object: CronJob) => object.spec?.jobTemplate?.spec?.template?.spec?.containers ?? [];

/** The kind CronJob. */
export const cronJob = defineKind<CronJob>({
  group: 'batch',
  version: 'v1',
  kind: 'CronJob',
  plural: 'cronjobs',
  shortNames: ['cj'],
  categories: ['all'],
  schema: 'io.k8s.api.batch.v1.CronJob',
  storageVersionHash: 'sd5LIXh4Fjs=',
  cachedOnDemand: true,
  subresources: [statusSubresource<CronJob>('CronJob')],
  strategy: {
    tracksGeneration: true,
    setDefaults,
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate: (object, old, { release }) => validateSpec(object.spec ?? ({} as CronJobSpec), release, old.spec),
  },
  columns: [
    nameColumn(),
    textColumn('Schedule', 'When Jobs are made, in cron form.', (object) => object.spec?.schedule ?? ''),
    textColumn('Timezone', 'The time zone of the schedule.', (object) => object.spec?.timeZone ?? '<none>'),
    {
      name: 'Suspend',
      type: 'boolean',
      format: '',
      description: 'Whether no Jobs are made at present.',
      priority: 0,
      value: (object) => (object.spec?.suspend ? 'True' : 'False'),
    },
    integerColumn('Active', 'Jobs that run.', (object) => object.status?.active?.length ?? 0),
    textColumn('Last Schedule', 'Time since the last Job was due.', (object, nowMs) =>
      object.status?.lastScheduleTime ? ageOf(object.status.lastScheduleTime, nowMs) : '<none>',
    ),
    ageColumn(),
    textColumn(
      'Containers',
      'Names of the containers.',
      (object) =>
        containers(object)
          .map(({ name }) => name)
          .join(','),
      1,
    ),
    textColumn(
      'Images',
      'Images of the containers.',
      (object) =>
        containers(object)
          .map(({ image }) => image ?? '')
          .join(','),
      1,
    ),
    textColumn('Selector', 'Labels of the pods.', (object) => formatLabelSelector(object.spec?.jobTemplate?.spec?.selector), 1),
  ],
});
