import { expect, test } from 'vitest';
import type { Course } from '#lessons';
import { daysUntil, isDue } from '../../../../../../src/ui/features/course/review/due.ts';

const at = (day: number, hour: number): number => new Date(2026, 0, day, hour).getTime();

test.each([
  [at(10, 23), at(10, 1), 0],
  [at(11, 1), at(10, 23), 1],
  [at(13, 23), at(10, 1), 3],
])('days are counted by the calendar (%#)', (dueMs, nowMs, days) => expect(daysUntil(dueMs, nowMs)).toBe(days));

test.each([
  ['a new question is due at its time', { dueMs: at(10, 9) }, true],
  ['a new question waits for its time', { dueMs: at(10, 10) }, false],
  ['a reviewed question is due for its whole day', { dueMs: at(10, 23), memory: {} }, true],
  ['a reviewed question waits for its day', { dueMs: at(11, 1), memory: {} }, false],
])('%s', (_, card, expected) => {
  const review = { cards: new Map([['a', card]]), nowMs: () => at(10, 9) } as unknown as Course['review'];
  expect(isDue(review, 'a')).toBe(expected);
});
