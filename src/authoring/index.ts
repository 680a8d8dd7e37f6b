/** This module has the tools for course authors. It runs in Node, behind the commands in scripts/command. */
export { readCourse } from './folder/read-course.ts';
