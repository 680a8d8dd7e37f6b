import { expect, test } from 'vitest';
import { Listeners } from '../../../../src/lab/state/listeners.ts';

test.each([
  ['notify', ['fast', 'slow']],
  ['notifyInTurn', ['slow', 'fast']],
] as const)('with %s, the listeners finish in the order %j', async (method, order) => {
  const finished: string[] = [];
  const listeners = new Listeners<[], Promise<number> | number>();
  listeners.add(() => Promise.resolve().then(() => finished.push('slow')));
  listeners.add(() => finished.push('fast'));
  await Promise.resolve(listeners[method]());
  expect(finished).toEqual(order);
});
