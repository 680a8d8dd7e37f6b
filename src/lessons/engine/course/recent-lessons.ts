/** Remembers the lessons that were read last, because parsing one would delay each restart and each move to the next lesson. */
import { replacementsFor } from '../../content/earlier-releases.ts';
import { lessonOf } from '../../content/library.ts';
import type { Lesson } from '../file/lesson.ts';

/** How many lessons to cache: the open one, the next one, and the one that the Learn view offers to continue. */
const KEPT = 3;

/** Returns a caching version of `lessonOf`. The seed matters only to a lesson with variants. */
export function recentLessons(): (id: string, language: string, seed: number, release?: string) => Promise<Lesson | undefined> {
  let recent: readonly { lesson: Lesson; language: string; seed: number }[] = [];
  return async (id, language, seed, release) => {
    if (replacementsFor(id, release)) return lessonOf(id, language, seed, release);
    const known = recent.find(
      (each) => each.lesson.id === id && each.language === language && (!each.lesson.variant || each.seed === seed),
    );
    const lesson = known?.lesson ?? (await lessonOf(id, language, seed));
    if (lesson) recent = [{ lesson, language, seed }, ...recent.filter((each) => each !== known)].slice(0, KEPT);
    return lesson;
  };
}
