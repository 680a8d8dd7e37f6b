/**
 * The Node tools that read, preview and build an author's course, called from src/command. Start with folder/read-course.ts.
 */
export { CourseError } from './folder/course-error.ts';
export { LAB_FOLDER } from './folder/output-folder.ts';
export { isFolder, realPath } from './folder/paths.ts';
export { locateCourse, readCourse } from './folder/read-course.ts';
export { inLabFolder, publishPages } from './pages/publish.ts';
export { CLUSTER_NOTICE } from './preview/pages.ts';
export { respond } from './preview/respond.ts';
export { LAB_PATH, watchCourse } from './preview/watch-course.ts';
export { withoutScenarios, withScenarios } from './scenarios/publish.ts';
export { textsWithPrefix } from './settings/texts-file.ts';
export { pageFoldersOf } from './pages/page-folders.ts';
export { singleFileWithCourse, siteWithCourse } from './site/add-course.ts';
export { askWhatToPublish } from './site/question.ts';
export { readContent, withoutContent } from './site/read-content.ts';
export { amountOf, buildWarnings, describeCourse } from './site/report.ts';
export { readTeacherFiles } from './site/teacher-files.ts';
export { writeOutput } from './site/write-output.ts';
