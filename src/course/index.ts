/** The types of an author's course and of an assignment, shared by the build, the page and `tabernetes check`. */
export { cleanTitle, packageNames, TITLE_LENGTH_MAX, UNTITLED_PACKAGE } from './assignment-title.ts';
export type { AuthorCourse, CourseFiles, CourseManifest, CourseMapping, CoursePart, CourseScenario, CourseSettings } from './course.ts';
export type { Assignment, KnownIds, ScormPackage, ScormVersion, StepCounts } from './scorm-package.ts';
