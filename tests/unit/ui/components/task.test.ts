import { expect, test } from 'vitest';
import { Task } from '../../../../src/ui/components/task.svelte.ts';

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
