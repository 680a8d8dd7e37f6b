import { expect, test } from 'vitest';
import { runApiTask } from '../../../src/ui/features/inspect/dashboard/api-task.ts';
import { Task } from '../../../src/ui/components/task.svelte.ts';
import { LazyUndo } from '../../../src/ui/state/undo/lazy-undo.svelte.ts';

function gate(): { opened: Promise<void>; open: () => void } {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { opened, open };
}

test('a task shows its pending message, ignores a second run, and then shows the result', async () => {
  const task = new Task();
  const { opened, open } = gate();
  const running = task.run(
    () => opened.then(() => () => 'Saved'),
    () => 'Saving',
  );
  await task.run(() => Promise.reject(new Error('ran twice')));
  expect([task.isBusy, task.message?.(), task.errorText]).toEqual([true, 'Saving', '']);
  open();
  await running;
  expect([task.isBusy, task.message?.()]).toEqual([false, 'Saved']);
});

test('an error replaces the pending message, and the next run clears it', async () => {
  const task = new Task();
  await task.run(
    () => Promise.reject(new Error('the disk is full')),
    () => 'Saving',
  );
  expect([task.isBusy, task.message, task.errorText]).toEqual([false, undefined, 'the disk is full']);
  await task.run(() => Promise.resolve());
  expect([task.error, task.errorText]).toEqual([undefined, '']);
});

test('a dashboard action runs while another one does, and records its command and requests', async () => {
  const task = new Task();
  const undo = new LazyUndo();
  const api = { undo, send: () => Promise.resolve('{}'), read: () => Promise.reject(new Error('unexpected read')) };
  const { opened, open } = gate();
  const draining = runApiTask(task, api, 'kubectl drain worker-1', () => opened);
  await runApiTask(task, api, 'kubectl delete node worker-2', async (client) => {
    await client.send({ method: 'DELETE', path: '/api/v1/nodes/worker-2' });
    return 'Deleted';
  });
  expect([task.command, task.requests, task.message?.(), task.isBusy]).toEqual([
    'kubectl delete node worker-2',
    ['DELETE /api/v1/nodes/worker-2'],
    'Deleted',
    true,
  ]);
  open();
  await draining;
  expect(task.isBusy).toBe(false);
});
