export { withCourseVersion } from './cluster.ts';
export type { AuthorCourse, CourseFiles, CourseManifest, CoursePart, CourseSettings } from './course.ts';
