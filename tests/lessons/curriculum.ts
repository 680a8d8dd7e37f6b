/** Generates the manual's curriculum from the front matter of the lessons and the tasks. */
import type { Lesson, TaskHead } from '#lessons';
import { chapterSection } from './chapter.ts';
import { competencySection } from './competency-map.ts';
import { lessonSection } from './lesson-list.ts';

export const CURRICULUM_PATH = 'docs/learn/CURRICULUM.md';

export function curriculumPage(lessons: readonly Lesson[], tasks: readonly TaskHead[]): string {
  return `# Curriculum

<!-- \`npm run chapter\` generates this file. -->

Add \`?lesson=ID\` or \`?task=ID\` to the lab's URL to open a lesson or task, and \`&lang=de\` for German.

${lessonSection(lessons)}
${competencySection(lessons, tasks)}
${chapterSection(lessons)}`;
}
