/** An author's course, as the build, the page and the checker share it. */
export type { AuthorCourse, CourseFiles, CourseManifest, CoursePart, CourseSettings } from './course.ts';
