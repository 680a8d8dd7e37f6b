/** The front door of the lessons: those of the lab, the reader of lesson files, and the session that plays one on a cluster. */
export { Course } from './course/course.ts';
export { lessonHeads, lessonOf } from './library.ts';
export { LessonError } from './file/lesson-error.ts';
export { readLesson } from './file/read-lesson.ts';
export { LessonSession } from './engine/session.ts';
export type { Lesson } from './file/lesson.ts';
