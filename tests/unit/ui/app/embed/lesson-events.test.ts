import { expect, test } from 'vitest';
import type { OpenLesson } from '#lessons';
import { progressOf } from '../../../../../src/ui/app/embed/lesson-events.svelte.ts';

test.each([
  ['', 'working', { step: 1, score: 0, done: false }],
  ['x-', 'working', { step: 3, score: 0.25, done: false }],
  ['x-xx', 'finished', { step: 4, score: 0.75, done: true }],
])('the host hears the progress "%s", in which a skipped step earns nothing', (marks, phase, expected) => {
  const passed = [...marks].map((mark) => ({ isSkipped: mark === '-' }));
  const open = { lesson: { id: 'jobs', steps: [{}, {}, {}, {}] }, session: { state: { step: passed.length, passed, phase } } };
  expect(progressOf(open as unknown as OpenLesson)).toEqual({ lesson: 'jobs', steps: 4, ...expected });
});
