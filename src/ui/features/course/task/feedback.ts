/** Chooses the feedback on a task's failed checks: a diagnosis of the first one, and which `missed` texts of the author to show. Pure. */
import type { DrillError } from '#lab';
import type { Grade, Task } from '#lessons';
import type { Diagnosis, Facts } from '#diagnoses';
import { diagnoseCheck } from '../../../model/diagnose-check.ts';

type Check = Task['checks'][number];

export const firstFailure = (task: Task, grade: Grade): Check | undefined =>
  task.checks.find(({ id, points }) => points > 0 && grade.checks.some((each) => each.id === id && !each.passed));

/** Diagnoses the first failed check. It returns undefined if a wrong field, a drill or the API server already explains the failure. */
export function diagnoseGrade(task: Task, grade: Grade, facts: Facts): Diagnosis | undefined {
  const check = firstFailure(task, grade);
  const details = check && grade.details?.[check.id];
  if (!check || details?.isWrongSetting || details?.drill || details?.lacksApi) return undefined;
  return diagnoseCheck(check, facts);
}

/** Whether to show the author's `missed` text for a failed check. It would mislead if the check failed only because an earlier one did. */
export function showsMissed(check: Check, task: Task, grade: Grade, isDiagnosed: boolean): boolean {
  const details = grade.details?.[check.id];
  if (details?.lacksApi) return false;
  if (details?.drill) return details.drill.what === 'trial';
  return check.penalty > 0 || details?.isWrongSetting === true || (check === firstFailure(task, grade) && !isDiagnosed);
}

/** Tells whether a grading ended only because its drill was canceled or couldn't run yet, which is no failure. */
export function drillStopOf(error: Error | undefined): 'canceled' | 'busy' | 'replaced' | undefined {
  if (error?.name === 'AbortError') return 'canceled';
  const code = error?.name === 'DrillError' && (error as DrillError).code;
  return code === 'busy' || code === 'replaced' ? code : undefined;
}
