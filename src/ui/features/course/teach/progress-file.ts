/** Exports all of a learner's progress as one file, and merges such a file into the progress on this device. */
import { isExamRecord, mergedProgress, type Course, type LessonProgress, type QuizResult } from '#lessons';
import { PROGRESS_KIND, readSavedFile, refusal } from './saved-file.ts';
import { isAmount, isFlag, isText, listOf, objectWith, recordOf, type Shape } from './shapes.ts';

/** The parts of a course that hold progress. */
export type Learner = Pick<Course, 'progress' | 'quizzes' | 'faults' | 'review' | 'present' | 'close'> & {
  readonly practice: Pick<Course['practice'], 'results'>;
  readonly exam: Pick<Course['exam'], 'results'>;
};

/** Unlike `optional`, this refuses null, which the lab's own types don't have. */
const absentOr =
  (shape: Shape<unknown>): Shape<unknown> =>
  (value): value is unknown =>
    value === undefined || shape(value);

const isStep = objectWith({
  outcomes: listOf(objectWith({ row: isText, said: isText, truth: isText, isRight: isFlag })),
  checks: listOf(isText),
  seconds: (value): value is number => Number.isFinite(value),
  shown: recordOf(isText),
  tries: absentOr(isAmount),
});
const isLesson = objectWith({
  seed: (value): value is number => isAmount(value) && Number.isSafeInteger(value),
  passed: listOf(isStep),
  refused: absentOr(listOf(isAmount)),
  isDone: isFlag,
  yourTurn: absentOr(objectWith({ hints: isAmount, seconds: isAmount })),
  spentMs: isAmount,
  atMs: isAmount,
}) as Shape<LessonProgress>;
const isQuiz = objectWith({
  first: recordOf(objectWith({ choice: isText, isRight: isFlag })),
  best: absentOr(objectWith({ right: isAmount, questions: isAmount })),
}) as Shape<QuizResult>;

/** Reads what other tabs and frames have saved since, so that a file has their work too. */
export function refresh({ progress, quizzes, practice, faults, exam, review }: Learner): void {
  for (const store of [progress, quizzes, practice.results, faults, exam.results, review]) store.merge([]);
}

/** The text of a progress file. */
export function exportProgress(learner: Learner): string {
  refresh(learner);
  const { progress, quizzes, practice, faults, exam, review } = learner;
  const maps = { lessons: progress.lessons, quizzes: quizzes.all, tasks: practice.results.all, faults: faults.all, review: review.all };
  const records = Object.entries(maps).map(([name, map]) => [name, Object.fromEntries<unknown>(map)] as const);
  return `${JSON.stringify({ kind: PROGRESS_KIND, format: 1, ...Object.fromEntries(records), exams: exam.results.all })}\n`;
}

/** Resolves to whether anything was new. The whole file is checked first, so a rejection means that nothing has changed. */
export async function importProgress(learner: Learner, bytes: Uint8Array): Promise<boolean> {
  const { progress, quizzes, practice, faults, exam, review } = learner;
  const file = readSavedFile(bytes, 'progress');
  const isProgressFile = objectWith({
    lessons: recordOf(isLesson),
    quizzes: recordOf(isQuiz),
    tasks: recordOf(practice.results.kind.isValid),
    faults: recordOf(faults.kind.isValid),
    review: recordOf(review.kind.isValid),
    exams: listOf(isExamRecord),
  });
  if (!isProgressFile(file)) throw refusal('damaged');
  const lessons = new Map(Object.entries(file.lessons));
  const openId = learner.present?.lesson.id ?? '';
  const [open, imported] = [progress.lessons.get(openId), lessons.get(openId)];
  // An open lesson would save its own attempt over the imported one.
  if (imported && mergedProgress(open, imported) !== open) await learner.close();
  const before = exportProgress(learner);
  // The cards come first. Otherwise, the missed questions in the file would get new ones.
  review.merge(Object.entries(file.review));
  progress.merge(lessons);
  quizzes.merge(Object.entries(file.quizzes));
  practice.results.merge(Object.entries(file.tasks));
  faults.merge(Object.entries(file.faults));
  exam.results.merge(file.exams);
  return exportProgress(learner) !== before;
}
