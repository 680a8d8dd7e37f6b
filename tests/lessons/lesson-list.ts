/** Generates the curriculum's list of lessons from the lessons' front matter. */
import { trackOf, type Lesson } from '#lessons';

const PART_TITLES: Record<Lesson['part'], string> = {
  'first-chapter': 'The architecture in 30 minutes',
  'control-plane': 'Architecture: the control plane',
  availability: 'Architecture: high availability',
  nodes: 'Architecture: nodes and network',
  basics: 'Kubernetes basics',
  operate: 'Operate a cluster',
};

const totalMinutes = (lessons: readonly Lesson[]): number => lessons.reduce((sum, { minutes }) => sum + minutes, 0);
const entry = ({ id, title }: Lesson): string => `${title} (\`${id}\`)`;

/** Numbers the core lessons, and lists the advanced ones after them. */
function partList(lessons: readonly Lesson[]): string {
  const core = lessons.filter((lesson) => lesson.core !== undefined).map((lesson, at) => `${at + 1}. ${entry(lesson)}\n`);
  const advanced = lessons.filter((lesson) => lesson.core === undefined).map((lesson) => `- ${entry(lesson)}\n`);
  return core.join('') + (advanced.length > 0 ? `\nAdvanced:\n\n${advanced.join('')}` : '');
}

/** Returns the text of the section. `lessons` are in teaching order. */
export function lessonSection(lessons: readonly Lesson[]): string {
  const core = lessons.filter((lesson) => lesson.core !== undefined && trackOf(lesson.part) === 'architecture');
  const chapter = lessons.filter(({ part }) => part === 'first-chapter');
  const parts = Object.entries(PART_TITLES).map(
    ([part, title]) => `### ${title}\n\n${partList(lessons.filter((lesson) => lesson.part === part))}`,
  );
  return `## Lessons

The ${lessons.length} lessons take an estimated ${totalMinutes(lessons)} minutes. Start with the first chapter (${totalMinutes(chapter)} minutes). Continue with the ${core.length} numbered Architecture lessons (${totalMinutes(core)} minutes), or with the basics if you've never used Kubernetes.

${parts.join('\n')}`;
}
