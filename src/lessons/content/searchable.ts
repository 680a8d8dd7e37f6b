/** Extracts searchable text from the lesson and task files. Parsing them all would take seconds, so it works on the raw text. */
import { lessonFileText, lessonHeads } from './library.ts';
import { taskHeads, textsOf } from './tasks/library.ts';

export interface Searchable {
  readonly kind: 'lesson' | 'task';
  readonly id: string;
  readonly title: string;
  readonly question: string;
  /** The text to search. It includes the answers, so don't display it. */
  readonly text: string;
}

/**
 * Keeps only the sentences of an `output` block, by stripping its keys and search patterns. It can't select them by the `says` key, because
 * translations omit that key.
 */
const sentencesOf = (output: string): string =>
  output.replace(/^[ -]*(?:mark|pattern|below|every|fails|ready|runs-until-stopped):.*$|\b(?:marks|says|waiting):/gm, '');

/** Extracts a file's prose. With `hasFault`, it omits hints and explanations, because a search hit there would give the fault away. */
function proseOf(file: string, hasFault: boolean): string {
  const body = file
    .replace(/^---$[^]*?^---$/m, '')
    .replace(/^(`{3,})(\w*)$([^]*?)^\1$/gm, (_, _fence, name: string, code: string) =>
      name === 'output' ? sentencesOf(code) : ['sh', 'yaml'].includes(name) ? code : '',
    );
  return (hasFault ? body.split(/^### /m)[0]! : body).replace(/\{\{.*?\}\}|\[\[.*?\]\]|\]\(.*?\)/g, ' ');
}

export async function searchableCourse(language: string): Promise<Searchable[]> {
  const [lessons, tasks, taskTexts] = await Promise.all([lessonHeads(language), taskHeads(language), textsOf(language)]);
  const files = await Promise.all(lessons.map(({ id }) => lessonFileText(id, language)));
  return [
    ...lessons.map(({ id, title, question }, at): Searchable => ({
      kind: 'lesson',
      id,
      title,
      question,
      text: proseOf(files[at]!, false),
    })),
    ...tasks.map(({ id, title, domain }): Searchable => ({
      kind: 'task',
      id,
      title,
      question: '',
      text: proseOf(taskTexts.get(id)?.[0] ?? '', domain === 'troubleshooting'),
    })),
  ];
}
