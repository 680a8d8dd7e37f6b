// Validation of a Job's status (validation.ValidateJobStatusUpdate). Most rules apply only when the fields that they cover change.
import { duplicate, goValue, invalid, isConditionTrue, path, required, type FieldError } from '#apimachinery';
import { errorMessage } from '#stdlib';
import { validateCounters } from '../apps/status-validation.ts';
import type { Job } from '../types.ts';
import { countIndexes } from './success-policy.ts';

const at = path('status');

function validateUncounted({ status }: Job): FieldError[] {
  const seen = new Set<string>();
  return (['succeeded', 'failed'] as const).flatMap((list) =>
    (status?.uncountedTerminatedPods?.[list] ?? []).flatMap((uid, index) => {
      const field = at.child('uncountedTerminatedPods', list).index(index);
      if (!uid) return [invalid(field, uid, 'must not be empty')];
      if (seen.has(uid)) return [duplicate(field, uid)];
      seen.add(uid);
      return [];
    }),
  );
}

function validateIndexes({ spec, status }: Job, old: Job, name: 'completedIndexes' | 'failedIndexes'): FieldError[] {
  const text = status?.[name];
  if (text === undefined || text === old.status?.[name]) return [];
  const errors: FieldError[] = [];
  try {
    if (spec?.completionMode === 'Indexed' && spec.completions !== undefined) countIndexes(text, spec.completions);
  } catch (error) {
    errors.push(invalid(at.child(name), text, `error parsing ${name}: ${errorMessage(error)}`));
  }
  if (name === 'completedIndexes' && spec?.completionMode !== 'Indexed')
    errors.push(invalid(at.child(name), text, 'cannot set non-empty completedIndexes when non-indexed completion mode'));
  if (name === 'failedIndexes' && spec?.backoffLimitPerIndex === undefined)
    errors.push(invalid(at.child(name), text, 'cannot set non-null failedIndexes when backoffLimitPerIndex is null'));
  return errors;
}

/** Parses a valid index list such as "0-3,5" into [first, last] pairs. */
const intervalsOf = (text = ''): [number, number][] =>
  text
    .split(',')
    .filter(Boolean)
    .map((part) => [parseInt(part), Number(part.slice(part.indexOf('-') + 1))]);

/** Checks that no index is both completed and failed. */
function validateOverlap({ status }: Job): FieldError[] {
  const [completed, failed] = [intervalsOf(status?.completedIndexes), intervalsOf(status?.failedIndexes)];
  for (let [left, right] = [0, 0]; left < completed.length && right < failed.length;) {
    const [[start, end], [otherStart, otherEnd]] = [completed[left]!, failed[right]!];
    if (start <= otherEnd && otherStart <= end)
      return [
        invalid(
          at.child('failedIndexes'),
          status?.failedIndexes,
          `failedIndexes and completedIndexes overlap at index: ${Math.max(start, otherStart)}`,
        ),
      ];
    if (end < otherEnd) left++;
    else right++;
  }
  return [];
}

function validateEnd({ status = {} }: Job, old: Job): FieldError[] {
  const { conditions, completionTime, active = 0 } = status;
  const errors: FieldError[] = [];
  const isComplete = isConditionTrue(conditions, 'Complete');
  if (completionTime && !isComplete)
    errors.push(
      invalid(
        at.child('completionTime'),
        goValue(completionTime.replace('T', ' ').replace('Z', ' +0000 UTC'), `"${completionTime}"`),
        'cannot set completionTime when there is no Complete=True condition',
      ),
    );
  if (!completionTime && isComplete) errors.push(required(at.child('completionTime'), 'completionTime is required for Complete jobs'));
  if (active > 0 && (isComplete || isConditionTrue(conditions, 'Failed')))
    errors.push(invalid(at.child('active'), active, 'active>0 is invalid for finished job'));
  for (const type of ['Failed', 'Complete']) {
    if (isConditionTrue(old.status?.conditions, type) && !isConditionTrue(conditions, type))
      errors.push(invalid(at.child('conditions'), type, `cannot disable the terminal ${type}=True condition`));
  }
  return errors;
}

export function validateJobStatus(job: Job, old: Job): FieldError[] {
  const errors = [
    ...validateCounters(job, ['active', 'succeeded', 'failed', 'ready', 'terminating']),
    ...validateUncounted(job),
    ...validateIndexes(job, old, 'completedIndexes'),
    ...validateIndexes(job, old, 'failedIndexes'),
    ...validateEnd(job, old),
  ];
  if (errors.length === 0) errors.push(...validateOverlap(job));
  const { ready, active = 0, startTime } = job.status ?? {};
  // Allow `startTime` to change around a suspension, because the controller resets it when the Job resumes.
  const isSuspended = job.spec?.suspend || isConditionTrue(old.status?.conditions, 'Suspended');
  if (old.status?.startTime && startTime !== old.status.startTime && !isSuspended)
    errors.push(required(at.child('startTime'), 'startTime cannot be removed for unsuspended job'));
  if (ready !== undefined && ready > active) errors.push(invalid(at.child('ready'), ready, 'cannot set more ready pods than active'));
  // Let `succeeded` decrease for an elastic Indexed Job, because scaling it down removes succeeded indexes.
  const isElastic = job.spec?.completionMode === 'Indexed' && job.spec.completions === job.spec.parallelism;
  for (const name of isElastic ? (['failed'] as const) : (['failed', 'succeeded'] as const)) {
    const count = job.status?.[name] ?? 0;
    if (count < (old.status?.[name] ?? 0)) errors.push(invalid(at.child(name), count, `cannot decrease the ${name} counter`));
  }
  return errors;
}
