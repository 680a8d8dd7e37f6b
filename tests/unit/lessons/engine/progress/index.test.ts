/** What each kind of progress keeps when a second record arrives, as the next visit reads it. */
import { expect, test } from 'vitest';
import { examEntries, latestOf, type ExamRecord, type LessonProgress, type QuizResult, type TaskResult } from '#lessons';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const stepWith = (said: string) => ({
  outcomes: [{ row: '', said, truth: 'a', isRight: said === 'a' }],
  checks: [],
  seconds: 1,
  shown: {},
});
const STEPS: Record<string, LessonProgress['passed'][number]> = {
  right: stepWith('a'),
  wrong: stepWith('b'),
  silent: stepWith(''),
  disturbed: { ...stepWith('a'), isDisturbed: true },
  skipped: { ...stepWith(''), isSkipped: true },
};

/** A lesson's attempt with the named steps. Its seed is also its time. */
const lesson = (seed: number, steps: string, more: Partial<LessonProgress> = {}): LessonProgress => ({
  seed,
  passed: steps.split(' ').map((name) => STEPS[name]!),
  isDone: false,
  spentMs: 0,
  atMs: seed,
  ...more,
});

function keptLesson(...records: LessonProgress[]): LessonProgress {
  const device = new FakeDevice();
  for (const record of records) device.progress().update('lessons', 'a', () => record);
  return device.progress().all.lessons.get('a')!;
}

test.each([
  ['wrong wrong', 'right', 1],
  ['wrong wrong', 'right skipped skipped', 1],
  ['right wrong', 'wrong wrong', 1],
  ['right silent', 'wrong wrong', 1],
  ['right wrong', 'right right', 2],
  ['wrong wrong', 'wrong silent', 1],
  ['right wrong', 'disturbed disturbed', 1],
  ['right wrong', 'wrong right', 2],
])('of the attempts "%s" and then "%s", number %i is the best, and the learner continues the second', (first, second, best) => {
  const kept = keptLesson(lesson(1, first), lesson(2, second));
  expect([kept.seed, latestOf(kept).seed, kept.atMs]).toEqual([best, 2, 2]);
});

test('steps that only a worse attempt reached count as skipped', () => {
  const { passed } = keptLesson(lesson(1, 'right right'), lesson(2, 'skipped skipped right'));
  expect(passed).toEqual([STEPS.right, STEPS.right, STEPS.skipped]);
});

test('a lesson keeps the "Your turn" with the fewest hints, its time, and the help of its latest attempt', () => {
  const kept = keptLesson(
    lesson(1, 'right right', { yourTurn: { hints: 2, seconds: 10 }, spentMs: 100, isDone: true }),
    lesson(2, 'right right', { yourTurn: { hints: 1, seconds: 20 }, spentMs: 200 }),
    lesson(3, 'wrong', { yourTurn: { hints: 3, seconds: 5 }, spentMs: 300, refused: [0], hints: ['1/0'] }),
  );
  expect(kept).toMatchObject({ isDone: true, yourTurn: { hints: 1, seconds: 20 }, spentMs: 300 });
  expect(latestOf(kept)).toEqual({ seed: 3, passed: [STEPS.wrong], refused: [0], hints: ['1/0'] });
});

test('a task keeps its first grade, its latest seed, and its best grade with the fewest hints, in any order', () => {
  const graded = (attempts: number, points: number, of: number, hints: number): TaskResult => {
    const score = { points, of };
    return { seed: attempts * 10, attempts, first: score, best: score, hints, atMs: attempts, firstMs: attempts };
  };
  const grades = [graded(1, 1, 4, 0), graded(2, 3, 4, 2), graded(3, 3, 4, 1), graded(4, 3, 4, 3), graded(5, 4, 8, 0)];
  for (const order of [grades, grades.toReversed()]) {
    const device = new FakeDevice();
    for (const grade of order) device.progress().update('tasks', 'a', () => grade);
    expect(device.progress().all.tasks.get('a')).toEqual({
      seed: 50,
      attempts: 5,
      first: { points: 1, of: 4 },
      best: { points: 3, of: 4 },
      hints: 1,
      atMs: 5,
      firstMs: 1,
    });
  }
});

test("a quiz keeps each question's first answer, its best score and its latest sitting", () => {
  const device = new FakeDevice();
  const wrong = { choice: 'b', isRight: false };
  const right = { choice: 'a', isRight: true };
  const results: QuizResult[] = [
    { first: { one: wrong }, best: { right: 1, questions: 4 } },
    { first: { one: right, two: right }, best: { right: 3, questions: 4 } },
    { first: { two: wrong }, best: { right: 4, questions: 8 } },
    { first: {} },
  ];
  for (const [atMs, result] of results.entries())
    device.progress().merge({ quizzes: [['a', result]], sittings: [['a', { answers: {}, at: 3 - atMs, retries: 0, atMs }]] });
  const { quizzes, sittings } = device.progress().all;
  expect(quizzes.get('a')).toEqual({ first: { one: wrong, two: right }, best: { right: 3, questions: 4 } });
  expect(sittings.get('a')?.at).toBe(0);
});

test('a solved fault, an opened hint, a revealed solution and a reviewed card are never taken back', () => {
  const device = new FakeDevice();
  const reviewed = { atMs: 1, dueMs: 900, memory: { stability: 1, difficulty: 1, reps: 1, lapses: 0, state: 2 as const } };
  device.progress().merge({
    faults: [['a', { isSolved: true }]],
    help: [['a/1', { hints: 2, isRevealed: true, atMs: 1 }]],
    cards: [['a', reviewed]],
  });
  device.progress().merge({
    faults: [['a', { isSolved: false }]],
    help: [['a/1', { hints: 1, isRevealed: false, atMs: 2 }]],
    cards: [['a', { atMs: 2, dueMs: 3 }]],
  });
  const { faults, help, cards } = device.progress().all;
  expect([faults.get('a'), help.get('a/1'), cards.get('a')]).toEqual([
    { isSolved: true },
    { hints: 2, isRevealed: true, atMs: 2 },
    reviewed,
  ]);
});

const examAt = (startedMs: number): ExamRecord => ({
  kind: 'short',
  startedMs,
  at: 0,
  items: [{ id: 'a', group: 'storage', weight: 100, of: 4, seed: 1 }],
});

test('the newest 20 exams and the help for the newest 100 variants are kept, newest first', () => {
  const device = new FakeDevice();
  const times = Array.from({ length: 101 }, (_each, at) => at + 1);
  device.progress().merge({ help: times.map((atMs) => [`a/${atMs}`, { hints: 1, isRevealed: false, atMs }]) });
  for (const startedMs of times.slice(0, 21)) device.progress().merge({ exams: examEntries([examAt(startedMs)]) });
  const { exams, help } = device.progress().all;
  const ends = (keys: string[]) => [keys.length, keys[0], keys.at(-1)];
  expect(ends([...exams.keys()])).toEqual([20, '21', '2']);
  expect(ends([...help.keys()])).toEqual([100, 'a/101', 'a/2']);
});

test('a lesson, quiz, task or exam alone is a result to hand in, and a hint is not', () => {
  const score = { points: 0, of: 1 };
  const hasResults = (entries: Parameters<ReturnType<FakeDevice['progress']>['merge']>[0]): boolean => {
    const progress = new FakeDevice().progress();
    progress.merge(entries);
    return progress.hasResults;
  };
  expect([
    hasResults({ lessons: [['a', lesson(1, 'right')]] }),
    hasResults({ quizzes: [['a', { first: {} }]] }),
    hasResults({ tasks: [['a', { seed: 1, attempts: 1, first: score, best: score, hints: 0, atMs: 1 }]] }),
    hasResults({ exams: examEntries([examAt(1)]) }),
    hasResults({ help: [['a/1', { hints: 1, isRevealed: false, atMs: 1 }]] }),
  ]).toEqual([true, true, true, true, false]);
});
