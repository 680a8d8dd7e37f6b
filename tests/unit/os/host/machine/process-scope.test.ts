import { expect, it } from 'vitest';
import { ProcessScope } from '../../../../../src/os/host/machine/process-scope.ts';
import { createRunQueue } from '../../../../../src/os/host/machine/run-queue.ts';

it('releases what it still holds when it ends, oldest first, and later resources at once', () => {
  const fail = (error: unknown): void => expect.fail(String(error));
  const scope = new ProcessScope(createRunQueue({ turn: queueMicrotask }, fail), { pid: 1, name: 'test' }, fail);
  const released: number[] = [];
  const hold = (number: number): (() => void) => scope.hold('timer', () => released.push(number));
  const stops = [0, 1, 2, 3, 4].map(hold);
  for (const number of [2, 0, 4, 2, 4]) stops[number]!();
  hold(5);
  expect(scope.resourceCount('timer')).toBe(3);
  scope.end();
  hold(6);
  expect(released).toEqual([1, 3, 5, 6]);
  expect(scope.resourceCount('timer')).toBe(0);
});
