import { expect, test } from 'vitest';
import { progressOf, repairedFault } from '../../../../../src/lessons/engine/course/progress-of.ts';

type Open = Parameters<typeof progressOf>[0];

const openWith = (state: object, id = 'find-the-fault'): Open =>
  ({
    lesson: { id, variant: { id: 'full-disk' } },
    seed: 7,
    session: { state: { passed: [], phase: 'working', ...state }, refused: new Set([1]), hintsOpened: new Set(['0/1']) },
  }) as unknown as Open;

test.each([
  ['adds the time since the last save', 20_000, 80_000],
  ['adds five minutes for a longer break', 3_600_000, 360_000],
  ['adds nothing if the clock was set back', -20_000, 60_000],
])('a save %s', (_what, sinceMs, spentMs) => {
  const kept = { seed: 6, passed: [], isDone: false, spentMs: 60_000, atMs: 1 };
  expect(progressOf(openWith({}), kept, 5, sinceMs)).toEqual({
    seed: 7,
    passed: [],
    refused: [1],
    hints: ['0/1'],
    isDone: false,
    spentMs,
    atMs: 5,
  });
});

const RIGHT = { outcomes: [{ isRight: true }] };

test.each([
  ['is solved by right answers', [RIGHT, RIGHT], true],
  ["isn't solved after one wrong answer", [RIGHT, { outcomes: [{ isRight: true }, { isRight: false }] }], false],
  ["isn't solved after a skipped step", [RIGHT, { outcomes: [], isSkipped: true }], false],
])('a fault %s, and has no result before the end or in another lesson', (_what, passed, isSolved) => {
  expect(repairedFault(openWith({ passed, phase: 'finished' }))).toEqual(['full-disk', { isSolved }]);
  expect(repairedFault(openWith({ passed }))).toBeUndefined();
  expect(repairedFault(openWith({ passed, phase: 'finished' }, 'jobs'))).toBeUndefined();
});
