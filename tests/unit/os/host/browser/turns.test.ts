import { setMaxListeners } from 'node:events';
import { afterEach, expect, it, vi } from 'vitest';
import { createTurns } from '../../../../../src/os/host/browser/turns.ts';

// Node takes the many listeners of a port for a leak.
setMaxListeners(100);
afterEach(() => void vi.unstubAllGlobals());

it.each(['settled', 'atEndOfWork'] as const)('calls back once for each %s, also beyond the moments of a message', async (way) => {
  const turns = createTurns();
  const wanted = Array.from({ length: 100 }, (_, at) => at);
  const called: number[] = [];
  await new Promise<void>((resolve) =>
    turns.turn(() => {
      for (const at of wanted) turns[way](() => called.push(at));
      turns.turn(resolve);
    }),
  );
  expect(called.toSorted((a, b) => a - b)).toEqual(wanted);
});

it('does not wait for a message at the end of work that none began', async () => {
  const called = vi.fn();
  createTurns().atEndOfWork(called);
  await Promise.resolve();
  expect(called).toHaveBeenCalledOnce();
});

it('ends the handling of a message with the work, unless another callback is waiting', async () => {
  const turns = createTurns();
  const { port1, port2 } = new MessageChannel();
  const seen: string[] = [];
  await new Promise<void>((resolve) => {
    turns.listen(port1, () =>
      turns.atEndOfWork(() =>
        turns.settled(() => {
          seen.push(`settled in the message: ${turns.isInMessage()}`);
          turns.atEndOfWork(resolve);
        }),
      ),
    );
    port2.postMessage(undefined);
  });
  seen.push(`afterwards: ${turns.isInMessage()}`);
  port1.close();
  expect(seen).toEqual(['settled in the message: true', 'afterwards: false']);
});
