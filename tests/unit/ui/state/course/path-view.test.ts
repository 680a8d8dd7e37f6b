import { expect, test } from 'vitest';
import type { LessonHead } from '#lessons';
import { PathView } from '../../../../../src/ui/state/course/path-view.svelte.ts';
import { learner } from './fixtures.ts';

const heads = [
  { id: 'api', part: 'control-plane', core: 1 },
  { id: 'find-the-fault', part: 'nodes' },
  { id: 'static-pods', part: 'nodes' },
  { id: 'kubelet', part: 'nodes', core: 1 },
  { id: 'pods', part: 'basics', core: 1 },
  { id: 'labels', part: 'basics', core: 2 },
] as LessonHead[];

test('the next lesson is the latest unfinished one, then the rest of its track, then other tracks, then advanced ones', () => {
  const { views, study } = learner();
  const path = Object.assign(new PathView(views), { heads });
  expect(path.next?.id).toBe('api');
  for (const [id, isDone, next] of [
    ['kubelet', false, 'kubelet'],
    ['labels', false, 'labels'],
    ['find-the-fault', false, 'labels'],
    ['labels', true, 'pods'],
    ['pods', true, 'api'],
    ['api', true, 'kubelet'],
    ['kubelet', true, 'static-pods'],
    ['static-pods', true, undefined],
  ] as const) {
    study(id, isDone);
    expect(path.next?.id, id).toBe(next);
  }
});

test('each track has its own next lesson, numbers and advanced lessons', () => {
  const { views, study } = learner();
  const path = Object.assign(new PathView(views), { heads });
  study('kubelet', false);
  expect([path.nextIn('architecture')?.id, path.nextIn('basics')?.id]).toEqual(['kubelet', 'pods']);
  expect(['kubelet', 'pods', 'static-pods'].map((id) => path.placeOf(id))).toEqual([
    { place: 2, count: 2 },
    { place: 1, count: 2 },
    undefined,
  ]);
  expect([path.advancedOf('architecture').map(({ id }) => id), path.advancedOf('basics')]).toEqual([['static-pods'], []]);
});
