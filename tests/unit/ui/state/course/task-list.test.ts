import { expect, test } from 'vitest';
import type { TaskHead } from '#lessons';
import { TaskList } from '../../../../../src/ui/state/course/task-list.svelte.ts';
import { learner } from './fixtures.ts';

const heads = ['storage', 'workloads', 'workloads', 'networking'].map((domain, at) => ({ id: 'abcd'[at], domain })) as TaskHead[];

test('the next task is the last graded one until it’s solved, and then the next unsolved one, around the end of the list', () => {
  const { views, grade } = learner();
  const list = Object.assign(new TaskList(views), { heads });
  expect(list.next?.id).toBe('b');
  for (const [id, points, next, solved] of [
    ['a', 3, 'a', 0],
    ['d', 0, 'd', 0],
    ['c', 4, 'd', 1],
    ['b', 4, 'd', 2],
    ['d', 4, 'a', 3],
    ['a', 4, undefined, 4],
  ] as const) {
    grade(id, points);
    expect([list.next?.id, list.countSolved()], id).toEqual([next, solved]);
  }
});

test('the only unsolved task doesn’t follow itself', () => {
  const list = Object.assign(new TaskList(learner().views), { heads: heads.slice(0, 1) });
  expect(list.after('a')).toBeUndefined();
});
