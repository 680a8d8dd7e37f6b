import { expect, it } from 'vitest';
import { repeat } from '../../../../../src/control-plane/apiserver/bootstrap/repeat.ts';
import { createManualClock } from '../lab/manual-clock.ts';

it('skips ticks while its work is running, and continues after a failure', async () => {
  const [clock, errors] = [createManualClock(), [] as string[]];
  const stop = repeat(
    clock,
    10,
    () => clock.sleep(15).then(() => Promise.reject(new Error(`at ${clock.monotonicMs()}`))),
    (message) => errors.push(message),
  );
  await clock.advance(49);
  stop();
  await clock.advance(50);
  expect(errors).toEqual(['at 25', 'at 45']);
});
