/** The results file has the fields that docs/reference/FORMATS.md lists. */
import { expect, test } from 'vitest';
import { examEntries, resultsText, type LessonProgress } from '#lessons';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const HEADS = [
  { id: 'other', title: 'Other' },
  { id: 'a', title: 'The title of a' },
];
const outcome = (said: string, row = '') => ({ row, said, truth: 'yes', isRight: said === 'yes' });

function resultsOf(entries: Parameters<ReturnType<FakeDevice['progress']>['merge']>[0]) {
  const progress = new FakeDevice().progress();
  progress.merge(entries);
  return JSON.parse(resultsText({ name: 'Ada' }, progress.all, HEADS, [HEADS[0]!, { id: 'a', title: 'The task a' }]));
}

test('a lesson counts the own steps and the graded predictions, and lists every step', () => {
  const passed: LessonProgress['passed'] = [
    { outcomes: [outcome('yes', 'pods'), outcome('no', 'nodes')], checks: ['made'], seconds: 11, shown: {} },
    { outcomes: [outcome('no')], checks: [], seconds: 12, shown: {}, tries: 2 },
    { outcomes: [outcome('yes')], checks: [], seconds: 13, shown: {}, isDisturbed: true },
    { outcomes: [outcome('')], checks: ['solved'], seconds: 14, shown: {}, isSkipped: true },
  ];
  const finished = { seed: 7, passed, isDone: true, yourTurn: { hints: 2, seconds: 40 }, spentMs: 90_600, atMs: 60_000 };
  const results = resultsOf({
    lessons: [
      ['a', finished],
      ['b', { seed: 1, passed: [], isDone: false, spentMs: 0, atMs: 0 }],
    ],
  });
  expect(results).toMatchObject({ format: 1, name: 'Ada', lessons: [{}, { id: 'b', reachedEnd: false, yourTurn: { passed: false } }] });
  expect(results.lessons[0]).toEqual({
    id: 'a',
    title: 'The title of a',
    seed: 7,
    reachedEnd: true,
    stepsPassed: 3,
    stepsSkipped: 1,
    guesses: 3,
    guessesRight: 1,
    yourTurn: { passed: true, hints: 2, labSeconds: 40 },
    realSeconds: 91,
    lastAt: '1970-01-01T00:01:00.000Z',
    steps: [
      {
        step: 1,
        skipped: false,
        guesses: [
          { row: 'pods', said: 'yes', truth: 'yes', right: true },
          { row: 'nodes', said: 'no', truth: 'yes', right: false },
        ],
        checks: ['made'],
        labSeconds: 11,
      },
      { step: 2, skipped: false, tries: 2, guesses: [{ said: 'no', truth: 'yes', right: false }], checks: [], labSeconds: 12 },
      { step: 3, skipped: false, disturbed: true, guesses: [{ said: 'yes', truth: 'yes', right: true }], checks: [], labSeconds: 13 },
      { step: 4, skipped: true, guesses: [{ said: '', truth: 'yes', right: false }], checks: [], labSeconds: 14 },
    ],
  });
});

test('quizzes, tasks, faults and exams have their answers and grades', () => {
  const grades = { seed: 7, attempts: 3, first: { points: 1, of: 6 }, best: { points: 5, of: 6 }, hints: 2 };
  const first = { one: { choice: 'x', isRight: true }, two: { choice: 'y', isRight: false }, three: { choice: 'z', isRight: true } };
  const items = [
    { id: 'one', group: 'nodes', weight: 60, of: 1, points: 1, seed: 0, answer: 'x', choice: 'x' },
    { id: 'two', group: 'etcd', weight: 40, of: 1, points: 0, seed: 0, answer: 'x', choice: 'y' },
  ];
  const { quizzes, tasks, faultsSolved, exams } = resultsOf({
    quizzes: [['nodes', { first }]],
    tasks: [['a', { ...grades, atMs: 60_000, firstMs: 0 }]],
    faults: Object.entries({ a: { isSolved: true }, b: { isSolved: false }, c: { isSolved: true } }),
    exams: examEntries([{ kind: 'architecture', startedMs: 1_000, endedMs: 9_000, at: 0, items }]),
  });
  expect(quizzes).toEqual([
    {
      id: 'nodes',
      firstRight: 2,
      best: null,
      firstAnswers: [
        { question: 'one', said: 'x', right: true },
        { question: 'two', said: 'y', right: false },
        { question: 'three', said: 'z', right: true },
      ],
    },
  ]);
  expect([tasks, faultsSolved]).toEqual([[{ id: 'a', title: 'The task a', ...grades, lastAt: '1970-01-01T00:01:00.000Z' }], 2]);
  expect(exams).toEqual([
    {
      kind: 'architecture',
      startedAt: '1970-01-01T00:00:01.000Z',
      percent: 60,
      passed: false,
      items: [
        { id: 'one', group: 'nodes', points: 1, of: 1, said: 'x' },
        { id: 'two', group: 'etcd', points: 0, of: 1, said: 'y' },
      ],
    },
  ]);
});
