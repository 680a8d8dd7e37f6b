/** Notices when a lesson or task has changed. The wording of a built-in one depends on the language, so only its setup and checks count. */
import { isOwnLesson } from '../course/course-options.ts';
import { allSteps, type Lesson } from '../file/lesson.ts';
import type { Task } from '../file/task.ts';
import { rankOf } from '../file/variants.ts';

const fingerprintOf = (parts: unknown): number => rankOf(JSON.stringify(parts));

/** A stored attempt keeps its own version, so it stays valid when a built-in lesson or task moves to another one. */
const shapeOf = ({ kubernetesVersion: _version, keepsRemoved: _keeps, ...shape }: Lesson['cluster']): Lesson['cluster'] => shape;

export function lessonFingerprint(lesson: Lesson): number {
  const steps = allSteps(lesson).map(({ guess, act, checks }) => [guess?.id, act?.plays, checks.map(({ id, when }) => [id, when.text])]);
  return fingerprintOf(isOwnLesson(lesson.id) ? lesson : [shapeOf(lesson.cluster), lesson.setup, steps]);
}

export const taskFingerprint = (task: Task): number =>
  fingerprintOf(isOwnLesson(task.id) ? task : [shapeOf(task.cluster), task.setup, task.checks.map(({ id, when }) => [id, when.text])]);
