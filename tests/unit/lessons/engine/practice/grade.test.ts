import { expect, test } from 'vitest';
import type { Task } from '#lessons';
import { gradeOf } from '../../../../../src/lessons/engine/practice/grade.ts';

const TASK = {
  checks: [
    { id: 'large', says: [], points: 5, penalty: 0 },
    { id: 'small', says: [], points: 2, penalty: 0 },
    { id: 'guard', says: [], points: 0, penalty: 1 },
  ],
} as unknown as Task;

test.each([
  ['large small guard', 0, 7],
  ['small guard', 0, 2],
  ['large small', 0, 6],
  ['large small guard', 1, 4],
  ['large small guard', 2, 4],
  ['small', 1, 0],
])('passing "%s" with %i deleted objects gives %i of 7 points', (passed, deleted, points) => {
  const damage = Array.from({ length: deleted }, (_each, at) => ({ what: 'deleted' as const, name: `namespaces/${at}` }));
  expect(gradeOf(TASK, new Set(passed.split(' ')), damage)).toMatchObject({ points, of: 7 });
});
