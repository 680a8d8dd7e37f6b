import { expect, test } from 'vitest';
import type { Course } from '#lessons';
import { reviewItems } from '../../../../../../src/ui/features/course/review/review-questions.ts';

test('a sitting has the longest overdue questions that still exist, each with its right answer apart', async () => {
  const own = { ask: 'Mine?', right: 'Yes', wrong: ['No'], why: '', lesson: 'Mine' };
  const cards = {
    'quiz/raft': { dueMs: 5 },
    'quiz/five-members': { dueMs: 4 },
    'quiz/dropped': { dueMs: 1 },
    'lesson/dropped/1': { dueMs: 2 },
    'lesson/mine.md/1': { dueMs: 3, question: own },
  };
  const heads = async () => [{ id: 'lose-quorum', title: 'Quorum' }];
  expect(await reviewItems({ review: { cards: new Map(Object.entries(cards)) }, heads } as unknown as Course, 2)).toMatchObject([
    own,
    { key: 'quiz/five-members', right: 'Two', wrong: ['One', 'Three', 'Four'], lesson: 'Quorum' },
  ]);
});
