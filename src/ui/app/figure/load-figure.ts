/** Finds the figure that the URL names: a built-in one, or a teacher's file. The functions reject with a message for the teacher. */
import { UNUSED_BY_FIGURES } from '#course';
import type { FigureHead, Lesson } from '#lessons';
import { activeLanguage } from '#texts/active-language.svelte.ts';
import { figureTexts } from '#texts/en/figure.ts';
import { builtInLanguage } from '#texts/languages.ts';
import { pageCourse } from '../../state/page-course.ts';
import { BUILT_HEADS } from './built-heads.ts';

const NAME_LENGTH_MAX = 60;

export const isBuiltIn = (name: string): boolean => Object.hasOwn(BUILT_HEADS, name);

/** Loads the figure in the active language. */
export async function loadLesson(name: string): Promise<Lesson> {
  const { builtInFigure, isOwnLesson, ownFigure } = await import('#lessons');
  if (isBuiltIn(name)) return builtInFigure(name, builtInLanguage())!;
  if (!isOwnLesson(name)) throw new Error(figureTexts().unknown(name.slice(0, NAME_LENGTH_MAX), Object.keys(BUILT_HEADS).join(', ')));
  const { ownText } = await import('../../features/course/teach/own-lessons.ts');
  return ownFigure({ ownText, course: pageCourse() }, name, activeLanguage());
}

export async function loadHead(name: string, query: URLSearchParams): Promise<FigureHead> {
  const unused = UNUSED_BY_FIGURES.filter((parameter) => query.has(parameter));
  if (unused.length > 0) throw new Error(figureTexts().unused(unused.join(', ')));
  if (isBuiltIn(name)) return BUILT_HEADS[name]![builtInLanguage()]!;
  const lesson = await loadLesson(name);
  return (await import('#lessons')).figureHeadOf(lesson);
}
