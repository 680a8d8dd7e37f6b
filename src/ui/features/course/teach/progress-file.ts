/** Exports all of a learner's progress as one file, and merges such a file into the progress on this device. */
import {
  compareAttempts,
  examEntries,
  isExamRecord,
  RECORD_KINDS,
  timeAfter,
  type Course,
  type LessonProgress,
  type QuizResult,
} from '#lessons';
import { PROGRESS_KIND, readSavedFile, refusal } from './saved-file.ts';
import { isAmount, isFlag, isText, listOf, objectWith, optional, recordOf, type Shape } from './shapes.ts';

export type Learner = Pick<Course, 'progress' | 'present' | 'close'>;

/** Like `optional`, but rejects null, which the lab's own types never contain. */
const absentOr =
  (shape: Shape<unknown>): Shape<unknown> =>
  (value): value is unknown =>
    value === undefined || shape(value);

const isIndex = (value: unknown): value is number => isAmount(value) && Number.isSafeInteger(value);
const isStep = objectWith({
  outcomes: listOf(objectWith({ row: isText, said: isText, truth: isText, isRight: isFlag })),
  checks: listOf(isText),
  seconds: (value): value is number => Number.isFinite(value),
  shown: recordOf(isText),
  tries: absentOr(isAmount),
});
const ATTEMPT = {
  seed: isIndex,
  passed: listOf(isStep),
  refused: absentOr(listOf(isAmount)),
  hints: absentOr(listOf(isText)),
};
const isLesson = objectWith({
  ...ATTEMPT,
  latest: absentOr(objectWith(ATTEMPT)),
  isDone: isFlag,
  yourTurn: absentOr(objectWith({ hints: isAmount, seconds: isAmount })),
  spentMs: isAmount,
  atMs: isAmount,
}) as Shape<LessonProgress>;
const isQuiz = objectWith({
  first: recordOf(objectWith({ choice: isText, isRight: isFlag })),
  best: absentOr(objectWith({ right: isAmount, questions: isAmount })),
}) as Shape<QuizResult>;

const isSitting = objectWith({ answers: recordOf(isText), at: isIndex, retries: isIndex, atMs: isAmount });
const isHelp = objectWith({ hints: isIndex, isRevealed: isFlag, atMs: isAmount });

const isProgressFile = objectWith({
  lessons: recordOf(isLesson),
  quizzes: recordOf(isQuiz),
  tasks: recordOf(RECORD_KINDS.tasks.isValid),
  faults: recordOf(RECORD_KINDS.faults.isValid),
  review: recordOf(RECORD_KINDS.cards.isValid),
  exams: listOf(isExamRecord),
  scenarios: optional(recordOf(RECORD_KINDS.scenarios.isValid)),
  sittings: optional(recordOf(isSitting)),
  help: optional(recordOf(isHelp)),
  identities: optional(recordOf(RECORD_KINDS.identities.isValid)),
});

export function exportProgress({ progress }: Learner): string {
  progress.refresh();
  const { cards: review, exams, ...others } = progress.all;
  const records = Object.entries({ ...others, review }).map(([name, map]) => [name, Object.fromEntries<unknown>(map)] as const);
  return `${JSON.stringify({ kind: PROGRESS_KIND, format: 1, ...Object.fromEntries(records), exams: [...exams.values()] })}\n`;
}

/**
 * Merges a progress file, and resolves to whether anything was new. The whole file is validated first, so a rejection means that nothing
 * has changed.
 */
export async function importProgress(learner: Learner, bytes: Uint8Array): Promise<boolean> {
  const { progress } = learner;
  const file = readSavedFile(bytes, 'progress');
  if (!isProgressFile(file)) throw refusal('damaged');
  const isFurther = ([id, imported]: readonly [string, LessonProgress]): boolean => {
    const here = progress.all.lessons.get(id);
    return !here || compareAttempts(imported, here) > 0 || imported.passed.length > here.passed.length;
  };
  const lessons = Object.entries(file.lessons);
  if (lessons.some((entry) => entry[0] === learner.present?.lesson.id && isFurther(entry))) await learner.close();
  const before = exportProgress(learner);
  progress.merge({
    // The later timestamp wins the merge, so give an imported attempt a later one only if it got further than the local attempt.
    lessons: lessons.map(([id, imported]) => {
      const here = progress.all.lessons.get(id);
      return [id, { ...imported, atMs: isFurther([id, imported]) ? timeAfter(here, imported.atMs) : 0 }];
    }),
    quizzes: Object.entries(file.quizzes),
    tasks: Object.entries(file.tasks),
    faults: Object.entries(file.faults),
    cards: Object.entries(file.review),
    exams: examEntries(file.exams),
    scenarios: Object.entries(file.scenarios ?? {}),
    sittings: Object.entries(file.sittings ?? {}),
    help: Object.entries(file.help ?? {}),
    identities: Object.entries(file.identities ?? {}),
  });
  return exportProgress(learner) !== before;
}
