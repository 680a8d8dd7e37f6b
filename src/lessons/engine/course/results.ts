/**
 * Builds the results file that a learner hands in, with their best attempt at each lesson and their quizzes, tasks, exams and scenarios.
 * docs/reference/FORMATS.md explains the fields.
 */
import { examScore, type ExamRecord } from '../exam/exam-record.ts';
import type { LessonHead } from '../file/lesson.ts';
import type { LessonProgress } from '../progress/lessons.ts';
import type { QuizResult } from '../progress/quizzes.ts';
import type { Progress } from '../progress/store.ts';

type Titles = readonly Pick<LessonHead, 'id' | 'title'>[];

function resultOf({ seed, passed, isDone, yourTurn, spentMs, atMs }: LessonProgress) {
  const guessed = passed.flatMap(({ outcomes, isDisturbed }) => (isDisturbed ? [] : outcomes)).filter(({ said }) => said !== '');
  const stepsSkipped = passed.filter(({ isSkipped }) => isSkipped).length;
  return {
    seed,
    reachedEnd: isDone,
    stepsPassed: passed.length - stepsSkipped,
    stepsSkipped,
    guesses: guessed.length,
    guessesRight: guessed.filter(({ isRight }) => isRight).length,
    yourTurn: yourTurn ? { passed: true, hints: yourTurn.hints, labSeconds: yourTurn.seconds } : { passed: false },
    realSeconds: Math.round(spentMs / 1_000),
    lastAt: new Date(atMs).toJSON(),
    steps: passed.map(({ isSkipped = false, isDisturbed, tries, outcomes, checks, seconds }, at) => ({
      step: at + 1,
      skipped: isSkipped,
      ...(isDisturbed && { disturbed: true }),
      ...(tries && { tries }),
      guesses: outcomes.map(({ row, said, truth, isRight }) => ({ ...(row !== '' && { row }), said, truth, right: isRight })),
      checks: isSkipped ? [] : checks,
      labSeconds: seconds,
    })),
  };
}

function quizResultOf([id, { first, best }]: readonly [string, QuizResult]) {
  const firstAnswers = Object.entries(first).map(([question, { choice, isRight }]) => ({ question, said: choice, right: isRight }));
  return { id, firstRight: firstAnswers.filter(({ right }) => right).length, best: best ?? null, firstAnswers };
}

function examResultOf(exam: ExamRecord) {
  const { percent, isPassed } = examScore(exam);
  const items = exam.items.map(({ id, group, points = 0, of, choice }) => ({ id, group, points, of, said: choice }));
  return { kind: exam.kind, startedAt: new Date(exam.startedMs).toJSON(), percent, passed: isPassed, items };
}

function practiceOf({ tasks, faults, exams }: Progress, taskHeads: Titles) {
  return {
    tasks: [...tasks].map(([id, { seed, attempts, first, best, hints, atMs }]) => {
      const title = taskHeads.find((head) => head.id === id)?.title;
      return { id, title, seed, attempts, first, best, hints, lastAt: new Date(atMs).toJSON() };
    }),
    faultsSolved: [...faults.values()].filter(({ isSolved }) => isSolved).length,
    exams: [...exams.values()].map(examResultOf),
  };
}

/** Leaves out the scenarios without any check, and passed steps that a scenario no longer has. */
function scenariosOf({ scenarios }: Progress) {
  return [...scenarios]
    .filter(([, { steps }]) => steps.length > 0)
    .map(([id, { title, steps, passed, atMs }]) => ({
      id,
      title,
      steps: steps.map((step) => ({ step, passed: passed.includes(step) })),
      lastAt: new Date(atMs).toJSON(),
    }));
}

/** What the learner entered, and the title of what they were assigned. */
interface Cover {
  readonly name: string;
  readonly studentId?: string | undefined;
  readonly assignment?: string | undefined;
}

/** Returns the results file as JSON. Format 1 only ever gains fields, so older readers keep working. */
export function resultsText(cover: Cover, progress: Progress, heads: Titles, taskHeads: Titles = []): string {
  const lessons = [...progress.lessons].map(([id, kept]) => ({
    id,
    title: heads.find((head) => head.id === id)?.title,
    ...resultOf(kept),
  }));
  const results = {
    format: 1,
    ...cover,
    identities: [...progress.identities.keys()],
    lessons,
    quizzes: [...progress.quizzes].map(quizResultOf),
    ...practiceOf(progress, taskHeads),
    scenarios: scenariosOf(progress),
  };
  return `${JSON.stringify(results, undefined, 2)}\n`;
}
