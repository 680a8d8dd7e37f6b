// @covers src/ui/state/course/open-lesson.ts
import { expect, test, vi } from 'vitest';
import type { Views } from '../../../../../src/ui/state/context.ts';
import { openLesson } from '../../../../../src/ui/state/course/open-lesson.ts';
import { openTask } from '../../../../../src/ui/state/course/open-task.ts';
import { Notices } from '../../../../../src/ui/state/lab/notices.svelte.ts';

function page() {
  const opened = vi.fn<(...call: unknown[]) => Promise<void>>();
  const call = (name: string) => opened.bind(undefined, name);
  const notices = new Notices();
  const course = {
    choose: call('continue lesson'),
    open: call('start lesson'),
    practice: { resume: call('continue task'), open: call('start task') },
    attempts: { keyOf: () => '', find: async () => undefined },
  };
  const notify = (text: () => string, tone: 'bad', retry: () => unknown) => notices.add(text, tone, undefined, retry);
  return { opened, notices, views: { learning: { course }, terminals: {}, lab: { notify } } as unknown as Views };
}

test.each([
  [openTask, undefined, ['continue task', 'a', undefined, 'solved'], 'Couldn’t open the task: offline'],
  [openTask, 0, ['start task', 'a', 0], 'Couldn’t open the task: offline'],
  [openLesson, undefined, ['continue lesson', 'a'], 'Couldn’t open the lesson: offline'],
  [openLesson, 2, ['start lesson', 'a', 2], 'Couldn’t open the lesson: offline'],
])('stored work continues unless a seed or step is given, and a failure can be retried (%#)', async (open, number, call, text) => {
  const { opened, notices, views } = page();
  opened.mockRejectedValueOnce(new Error('offline'));
  await open(views, 'a', number);
  expect(notices.all).toMatchObject([{ text }]);
  notices.retry(notices.all[0]!);
  await expect.poll(() => opened.mock.calls).toEqual([call, call]);
  expect(notices.all).toEqual([]);
});
