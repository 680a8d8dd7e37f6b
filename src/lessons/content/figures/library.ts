/** The built-in figures. They're short, so all languages are in one file. */
import { readFigure } from '../../engine/file/figure.ts';
import type { Lesson } from '../../engine/file/lesson.ts';
import { translateLesson } from '../../engine/file/translate.ts';

export const FIGURE_NAMES: readonly string[] = ['components', 'stacked', 'external', 'raft'];

const files = import.meta.glob<string>('./*.md', { query: '?raw', import: 'default', eager: true });

/** Returns undefined for an unknown name. A figure without a translation is in English. */
export function builtInFigure(name: string, language = 'en'): Lesson | undefined {
  if (!FIGURE_NAMES.includes(name)) return undefined;
  const figure = readFigure(files[`./${name}.md`]!, `figures/${name}.md`);
  const translation = files[`./${name}.${language}.md`];
  return translation === undefined ? figure : translateLesson(figure, translation, `figures/${name}.${language}.md`);
}
