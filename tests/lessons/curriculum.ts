/** Generates the manual's curriculum from the front matter of the lessons and the tasks. */
import type { Lesson, TaskHead } from '#lessons';
import { chapterSection } from './chapter.ts';
import { competencySection } from './competency-map.ts';
import { lessonSection } from './lesson-list.ts';

export const CURRICULUM_PATH = 'docs/learn/CURRICULUM.md';

export function curriculumPage(lessons: readonly Lesson[], tasks: readonly TaskHead[]): string {
  return `# Curriculum

<!-- \`npm run chapter\` generates this file. -->

Open a lesson with \`?lesson=ID&kubernetesVersion=1.37\`, and a task with \`task=ID\`. A minor upgrade then starts at 1.36.

${lessonSection(lessons)}
${competencySection(lessons, tasks)}
${chapterSection(lessons)}`;
}
