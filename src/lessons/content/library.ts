/** Loads the built-in lessons in a given language. The files are fetched once, on first use. */
import { hasTaskBlock } from '../engine/file/fences.ts';
import type { Lesson, LessonHead } from '../engine/file/lesson.ts';
import { readLesson, readLessonHead } from '../engine/file/read-lesson.ts';
import { translateHead, translateLesson } from '../engine/file/translate.ts';
import { textForRelease } from './earlier-releases.ts';
import { PATH } from './path.ts';
import { translationOf } from './translations.ts';

const englishTexts = (): Promise<ReadonlyMap<string, string>> => import('./english.ts').then(({ english }) => english);
const fileOf = (id: string, language?: string): string => (language ? `lessons/${language}/${id}.md` : `lessons/${id}/lesson.md`);

/** Matches a field of the front matter that `LessonHead` has, with its continuation lines. */
const LISTED_FIELD = /^(?:id|number|title|question|minutes|part|lang|core|about):.*(?:\r?\n .*)*/gm;

/** Cuts a built-in lesson's file down to the fields that a list shows. They're a ninth of its front matter, and YAML is slow to parse. */
function listedFields(text: string): string {
  const [, frontMatter = ''] = text.split(/^---/m, 2);
  return ['---', ...(frontMatter.match(LISTED_FIELD) ?? []), '---'].join('\n');
}

/** Returns each lesson's metadata, in teaching order. A lesson without a translation falls back to English. */
export async function lessonHeads(language = 'en'): Promise<readonly LessonHead[]> {
  const [texts, others] = await Promise.all([englishTexts(), translationOf(language)?.lessons()]);
  return PATH.map((id) => {
    const text = texts.get(id) ?? '';
    // A built-in lesson's `part` is an ID, and no heading of an author's own.
    const { ownPart: _ownPart, ...listed } = readLessonHead(listedFields(text), fileOf(id));
    const head: LessonHead = { ...listed, ...(hasTaskBlock(text) && { hasYourTurn: true }) };
    const translation = others?.get(id);
    return translation === undefined ? head : translateHead(head, listedFields(translation), fileOf(id, language));
  });
}

/** Returns a lesson's file as it's written. */
export async function lessonFileText(id: string, language: string): Promise<string> {
  return (await translationOf(language)?.lessons())?.get(id) ?? (await englishTexts()).get(id) ?? '';
}

/** Loads a lesson for a seed and a Kubernetes release. Returns undefined for an unknown ID. */
export async function lessonOf(id: string, language = 'en', seed = 0, release?: string): Promise<Lesson | undefined> {
  const [texts, others] = await Promise.all([englishTexts(), translationOf(language)?.lessons()]);
  const text = texts.get(id);
  if (text === undefined) return undefined;
  const lesson = readLesson(textForRelease(text, id, release), fileOf(id), seed);
  const translation = others?.get(id);
  return translation === undefined ? lesson : translateLesson(lesson, textForRelease(translation, id, release), fileOf(id, language));
}
