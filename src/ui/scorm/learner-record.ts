/** What a platform keeps of a learner, what it is worth, and how it fits into `cmi.suspend_data`. Pure. */
import { strFromU8, strToU8, unzlibSync, zlibSync } from 'fflate';
import type { LessonProgress } from '#lessons';
import { decodeBase64, encodeBase64 } from '#stdlib';

/** The number of steps of each lesson that counts. */
export type Counted = Readonly<Record<string, number>>;

/** One learner in one package. */
export interface LearnerRecord {
  /** As the lab stores it; undefined until it has. */
  readonly progress?: { readonly lessons: Readonly<Record<string, LessonProgress>> };
  /** Of each lesson that counts, the most steps of any attempt: done by the learner, and passed in any way. Never less than before. */
  readonly best: Readonly<Record<string, readonly [own: number, passed: number]>>;
}

const FORMAT = 'tabernetes1:';

/** The record after the lab has stored this text as its progress. */
export function withProgress(record: LearnerRecord, text: string, counted: Counted): LearnerRecord {
  const progress = JSON.parse(text) as NonNullable<LearnerRecord['progress']>;
  const best = Object.keys(counted).map((id) => {
    const steps = progress.lessons[id]?.passed ?? [];
    const [own, passed] = record.best[id] ?? [0, 0];
    return [id, [Math.max(own, steps.filter(({ isSkipped }) => !isSkipped).length), Math.max(passed, steps.length)]] as const;
  });
  return { progress, best: Object.fromEntries(best) };
}

/** Each step is worth the same. Guesses are not marked, and a step that the lab played is progress without points. */
export function standingOf({ best }: LearnerRecord, counted: Counted): { readonly score: number; readonly progress: number } {
  const lessons = Object.entries(counted);
  const all = lessons.reduce((sum, [, steps]) => sum + steps, 0);
  const reached = (kind: 0 | 1): number => lessons.reduce((sum, [id, steps]) => sum + Math.min(steps, best[id]?.[kind] ?? 0), 0);
  return { score: Math.floor((100 * reached(0)) / all), progress: reached(1) / all };
}

const oldestFirst = ({ progress }: LearnerRecord) => Object.entries(progress?.lessons ?? {}).sort(([, a], [, b]) => a.atMs - b.atMs);

/** The lesson that the learner left in its middle, unless it came from a file of theirs. */
export function lessonLeft(record: LearnerRecord): string | undefined {
  const [id, last] = oldestFirst(record).at(-1) ?? [];
  return last?.isDone || id?.includes(':') ? undefined : id;
}

const withoutDetails = (lesson: LessonProgress): LessonProgress => ({
  ...lesson,
  passed: lesson.passed.map(({ isSkipped }) => ({ outcomes: [], checks: [], seconds: 0, shown: {}, isSkipped })),
});

/** The record in plain characters. Where it is too long, the oldest lessons lose their guesses, and only then their place; points stay. */
export function suspendDataOf(record: LearnerRecord, lengthMax: number): string {
  const lessons = oldestFirst(record);
  for (let cuts = 0; ; cuts++) {
    const left = lessons
      .map(([id, lesson], at) => [id, at < cuts ? withoutDetails(lesson) : lesson] as const)
      .slice(Math.max(0, cuts - lessons.length));
    const progress = record.progress && { ...record.progress, lessons: Object.fromEntries(left) };
    const text = FORMAT + encodeBase64(zlibSync(strToU8(JSON.stringify({ ...record, progress }))));
    if (text.length <= lengthMax || left.length === 0) return text;
  }
}

/** The record in a platform's text, which is empty at first. Throws for one of another format, or cut short. */
export function recordIn(suspendData: string): LearnerRecord {
  if (suspendData === '') return { best: {} };
  if (!suspendData.startsWith(FORMAT)) throw new Error('cmi.suspend_data: unknown format');
  return JSON.parse(strFromU8(unzlibSync(decodeBase64(suspendData.slice(FORMAT.length))))) as LearnerRecord;
}
