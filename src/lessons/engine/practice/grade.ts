/** Turns the outcomes of a task's checks into points. Pure. */
import type { Damage, TaskGrade } from '#lab';
import { fingerprintOf } from '../attempts/fingerprint.ts';
import { lineText, type Fill } from '../file/plain-text.ts';
import { COLLATERAL, type Task } from '../file/task.ts';
import { asStrings } from '../findings/explanation.ts';
import type { DrillFailure } from './drill-checks.ts';
import type { CheckDetails } from './explain-check.ts';

export interface Grade extends TaskGrade {
  /** Why a check failed or wasn't tested in full, by check ID. Grades stored by earlier releases have no details. */
  readonly details?: Readonly<Record<string, CheckDetails>>;
  /** The fingerprint of the task that was graded. Grades stored by earlier releases have none. */
  readonly fingerprint?: number;
}

/** Whether a grade comes from the task's current checks. If not, their labels may claim more than it has tested. */
export const isOfCurrentChecks = (grade: Grade, task: Task): boolean => grade.fingerprint === fingerprintOf(task);

/** Collateral damage costs this share of a task's points, rounded up. */
const DAMAGE_SHARE = 1 / 3;

export const pointsOf = ({ checks }: Pick<Task, 'checks'>): number => checks.reduce((sum, { points }) => sum + points, 0);

/** Computes the grade. `passed` has the IDs of the checks that passed, and `details` explains those that failed. */
export function gradeOf(
  task: Task,
  passed: ReadonlySet<string>,
  damage: readonly Damage[],
  fill?: Fill,
  details: Grade['details'] = {},
): Grade {
  const of = pointsOf(task);
  const graded = (id: string, text: string, isTrue: boolean, points: number, penalty: number): Grade['checks'][number] => ({
    id,
    text,
    passed: isTrue,
    points: isTrue ? points : 0 - penalty,
    of: points,
    ...(details[id]?.explanation && asStrings(details[id].explanation)),
    ...(details[id]?.unchecked && { unchecked: details[id].unchecked }),
  });
  const checks = [
    ...task.checks.map(({ id, says, points, penalty }) => graded(id, lineText(says, fill), passed.has(id), points, penalty)),
    graded(COLLATERAL, 'Nothing else was deleted or stopped', damage.length === 0, 0, Math.ceil(of * DAMAGE_SHARE)),
  ];
  const sum = checks.reduce((total, { points }) => total + points, 0);
  return { points: Math.max(0, sum), of, checks, damage, details };
}

/** Fails the checks that a drill has failed, in a grade that had counted them as passed. */
export function withDrillFailures(task: Task, grade: Grade, failures: ReadonlyMap<string, DrillFailure>, fill?: Fill): Grade {
  const passed = new Set(grade.checks.filter((check) => check.passed && !failures.has(check.id)).map(({ id }) => id));
  const details = { ...grade.details };
  for (const [id, { miss, found }] of failures)
    details[id] = { explanation: { found, expected: 'every trial passes' }, isWrongSetting: false, drill: miss };
  return gradeOf(task, passed, grade.damage, fill, details);
}
