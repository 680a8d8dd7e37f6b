/** Reads an author's lessons and tasks. Each uses its path or URL as its ID, so two files never share progress. */
import { ignoreFailure } from '#stdlib';
import type { AuthorsWork } from '../attempts/attempts.ts';
import { readFigure } from '../file/figure.ts';
import type { Lesson, LessonHead } from '../file/lesson.ts';
import { readLesson, readLessonHead } from '../file/read-lesson.ts';
import { readTask, readTaskHead, translateTask, translateTaskHead } from '../file/read-task.ts';
import type { Task, TaskHead } from '../file/task.ts';
import { translateHead, translateLesson } from '../file/translate.ts';
import type { CourseOptions } from './course-options.ts';

type Source = Pick<CourseOptions, 'ownText' | 'course'>;
type Reader<T> = (source: Source, id: string, language: string) => Promise<T>;

/** Returns a function that reads a file and applies its translation. In a course, `NAME.de.md` is the German translation of `NAME.md`. */
function reader<T extends object>(
  read: (text: string, file: string, seed: number) => T,
  translate: (original: T, text: string, file: string) => T,
) {
  return async ({ ownText, course }: Source, id: string, language: string, seed = 0): Promise<T> => {
    if (!ownText) throw new Error(`this lab can't read the file "${id.slice(0, 80)}"`);
    const original = read(await ownText(id), id, seed);
    const file = `${id.replace(/\.md$/i, '')}.${language}.md`;
    const isTranslated = course && Object.hasOwn(await course.read('content'), file);
    return isTranslated ? { ...translate(original, await ownText(file), file), id, lang: language } : { ...original, id };
  };
}

export const ownLesson = reader<Lesson>(readLesson, translateLesson);
export const ownFigure = reader<Lesson>(readFigure, translateLesson);
export const ownTask = reader<Task>(readTask, translateTask);

/**
 * Returns a metadata reader that tries the `quick` front matter parse first, and parses the `whole` file if it fails or leaves
 * `[[values]]`.
 */
function headReader<Head>(quick: Reader<Head>, whole: Reader<Head>): Reader<Head> {
  return async (source, id, language) => {
    const head = await ignoreFailure(quick(source, id, language), 'reading the whole file reports it');
    return head && !JSON.stringify(head).includes('[[') ? head : whole(source, id, language);
  };
}

export const ownLessonHead = headReader<LessonHead>(reader<LessonHead>(readLessonHead, translateHead), ownLesson);
export const ownTaskHead = headReader<TaskHead>(reader<TaskHead>(readTaskHead, translateTaskHead), ownTask);

export const coursePaths = ({ course }: Source, kind: 'lesson' | 'task'): string[] =>
  course?.content.filter((entry) => entry.kind === kind).map(({ path }) => path) ?? [];

/** Reads the metadata of a course's lessons or tasks, skipping broken files so that the others are still listed. */
export async function readableHeads<Head>(source: Source, kind: 'lesson' | 'task', read: (id: string) => Promise<Head>): Promise<Head[]> {
  await source.course?.read('content');
  const heads = await Promise.all(coursePaths(source, kind).map((id) => ignoreFailure(read(id), 'Learn shows the error')));
  return heads.filter((head) => head !== undefined);
}

export const hasBuiltIn = ({ course }: Source): boolean => course?.builtInContent ?? true;

export async function hasOwnWork({ ownText, course }: Source, work: AuthorsWork): Promise<boolean> {
  if ('file' in work) return Boolean(await ignoreFailure(ownText?.(work.file), 'a file that is gone fails to load'));
  return !course?.scenarios || Object.values(course.scenarios).some(({ id }) => id === work.scenario);
}
