/** The front door of the lessons: those of the lab, the reader of lesson files, and the session that plays one on a cluster. */
export { Course, isOwnLesson } from './course/course.ts';
export { resultsText } from './course/results.ts';
export { tryExpression } from './course/try-expression.ts';
export { lessonHeads, lessonOf } from './library.ts';
export { LessonError } from './file/lesson-error.ts';
export { readLesson } from './file/read-lesson.ts';
export { LessonSession } from './engine/session.ts';
export type { Lesson } from './file/lesson.ts';
export type { OpenLesson } from './course/course.ts';
export type { LessonProgress } from './course/progress.ts';
export type { Answer } from './engine/outcomes.ts';
export type { SessionState } from './engine/session-state.ts';
export type { Block, Guess, Inline, LessonHead, Part, Step, Template } from './file/lesson.ts';
