/**
 * The types of an author's course and of an assignment, a figure's rules and the element's attributes, shared by the build, the page
 * and `tabernetes check`.
 */
export { cleanTitle, fileNameWords, packageNames, TITLE_LENGTH_MAX, UNTITLED_PACKAGE } from './assignment-title.ts';
export type {
  AuthorCourse,
  CourseFiles,
  CourseManifest,
  CourseMapping,
  CoursePart,
  CourseScenario,
  CourseSettings,
  PageFolder,
} from './course.ts';
export type { Assignment, KnownIds, ScormPackage, ScormVersion, StepCounts } from './scorm-package.ts';
export { CLUSTER_ATTRIBUTES, LAB_ATTRIBUTES, PARAMETER_ATTRIBUTES, attributeSpellings } from './lab-attributes.ts';
export { FIGURE_CHECKS_WITHIN_MS, UNUSED_BY_FIGURES } from './figure-rules.ts';
