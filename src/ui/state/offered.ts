/** Decides which lessons, tasks and author's tools the page offers. That depends on whether it was built with an author's course. */
import { pageCourse } from './page-course.ts';

export const hasBuiltInContent = (): boolean => pageCourse()?.builtInContent ?? true;

export const hasCourseContent = (kind?: 'lesson' | 'task'): boolean =>
  pageCourse()?.content.some((entry) => !kind || entry.kind === kind) ?? false;

export const isInCourse = (id: string, kind: 'lesson' | 'task'): boolean =>
  pageCourse()?.content.some((entry) => entry.path === id && entry.kind === kind) ?? false;

/** Whether to offer the author's tools. They show solutions, so a published course doesn't have them. */
export const hasAuthorTools = (): boolean => !pageCourse() || pageCourse()?.isPreview === true;

/** Whether a lesson or task can't be a built-in one, so that it must be loaded from an author's file, which may be missing. */
export const needsOwnFile = (id: string): boolean => id.includes('.') || !hasBuiltInContent();
