import { expect, test } from 'vitest';
import { AssignmentView } from '../../../../../src/ui/state/course/assignment-view.svelte.ts';
import { learner } from './fixtures.ts';

test('an item is followed by the next one that isn’t done, and a task is done only with full points', () => {
  const { views, study, grade } = learner();
  const view = new AssignmentView(views, []);
  const items = (['lesson', 'lesson', 'task', 'task'] as const).map((kind, at) => ({ kind, id: 'abcd'[at]!, title: '', minutes: 1 }));
  view.found = { items, problems: [] };
  study('a', false);
  study('b', true);
  grade('c', 3);
  grade('d', 4);
  expect(items.map(({ id }) => view.after(id)?.id)).toEqual(['c', 'c', 'a', 'a']);
  grade('c', 4);
  expect(view.after('a')).toBeUndefined();
});
