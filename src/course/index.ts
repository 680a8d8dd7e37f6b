export type { AuthorCourse, CourseFiles, CourseManifest, CoursePart, CourseSettings } from './course.ts';
