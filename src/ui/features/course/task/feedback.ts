/** Chooses the feedback on a task's failed checks: a diagnosis of the first one, and which `missed` texts of the author to show. Pure. */
import type { Grade, Task } from '#lessons';
import { diagnoseCheck } from '../../../model/failures/check.ts';
import type { Diagnosis, Facts } from '../../../model/failures/diagnosis.ts';

type Check = Task['checks'][number];

export const firstFailure = (task: Task, grade: Grade): Check | undefined =>
  task.checks.find(({ id, points }) => points > 0 && grade.checks.some((each) => each.id === id && !each.passed));

/** Diagnoses the first failed check. It returns undefined if a field has a wrong value, because Found and Expected already show that. */
export function diagnoseGrade(task: Task, grade: Grade, facts: Facts): Diagnosis | undefined {
  const check = firstFailure(task, grade);
  if (!check || grade.details?.[check.id]?.isWrongSetting) return undefined;
  return diagnoseCheck(check, facts);
}

/** Whether to show the author's `missed` text for a failed check. It would mislead if the check failed only because an earlier one did. */
export const showsMissed = (check: Check, task: Task, grade: Grade, isDiagnosed: boolean): boolean =>
  check.penalty > 0 || grade.details?.[check.id]?.isWrongSetting === true || (check === firstFailure(task, grade) && !isDiagnosed);
