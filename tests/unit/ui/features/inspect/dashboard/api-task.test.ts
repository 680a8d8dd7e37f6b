import { expect, test } from 'vitest';
import { Task } from '../../../../../../src/ui/components/task.svelte.ts';
import { runApiTask } from '../../../../../../src/ui/features/inspect/dashboard/api-task.ts';
import { LazyUndo } from '../../../../../../src/ui/state/undo/lazy-undo.svelte.ts';

function gate(): { opened: Promise<void>; open: () => void } {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { opened, open };
}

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
