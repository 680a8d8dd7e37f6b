/** Generates the curriculum's list of lessons from the lessons' front matter. */
import { trackOf, type Lesson } from '#lessons';

const PART_TITLES: Record<Lesson['part'], string> = {
  'control-plane': 'Architecture: the control plane',
  availability: 'Architecture: high availability',
  nodes: 'Architecture: nodes and network',
  basics: 'Kubernetes basics',
  operate: 'Operate a cluster',
};

const totalMinutes = (lessons: readonly Lesson[]): number => lessons.reduce((sum, { minutes }) => sum + minutes, 0);
const tableRow = ({ id, title, minutes, core }: Lesson): string =>
  `| ${title}${core === undefined ? ' (advanced)' : ''} | ${minutes} | \`${id}\` |`;

/** Returns the text of the section. `lessons` are in teaching order. */
export function lessonSection(lessons: readonly Lesson[]): string {
  const core = lessons.filter((lesson) => lesson.core !== undefined && trackOf(lesson.part) === 'architecture');
  const parts = Object.entries(PART_TITLES).map(([part, title]) => {
    const rows = lessons.filter((lesson) => lesson.part === part).map(tableRow);
    return `### ${title}\n\n| Lesson | Minutes | ID |\n| --- | --- | --- |\n${rows.join('\n')}\n`;
  });
  return `## Lessons

The lab has ${lessons.length} lessons, which take about ${totalMinutes(lessons)} minutes. To learn how a cluster works, start with the ${core.length} core lessons of the Architecture track (${totalMinutes(core)} minutes), in this order. If you've never used Kubernetes, start with Kubernetes basics. The advanced lessons are optional. All times are estimates.

${parts.join('\n')}`;
}
