// Validates CronJobs.
import { invalid, notSupported, path, required, type FieldError } from '#apimachinery';
import { timeZoneNamed } from '#stdlib';
import type { Release } from '#releases';
import { validateNotNegative } from '../apps/workload.ts';
import { goSyntax } from '../go/syntax.ts';
import type { CronJob } from '../types.ts';
import { validateJobTemplate } from './job-validation.ts';
import { parseSchedule } from './schedule.ts';
import type { ValidationContext, Validation } from '../kind.ts';

const spec = path('spec');
/** The longest CronJob name. It leaves room for the 11-character suffix of its Jobs' names. */
const maxNameLength = 52;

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

export const cronJobValidation: Validation<CronJob> = {
  validate,
  validateUpdate: (object, old, { release }) => validateSpec(object.spec ?? ({} as CronJobSpec), release, old.spec),
};
