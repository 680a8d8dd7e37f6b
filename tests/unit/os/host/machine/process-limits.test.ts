/** Which process starts are slowed down. */
import { expect, it } from 'vitest';
import { createProcessLimits } from '../../../../../src/os/host/machine/process-limits.ts';

const SHELL = 2;
const STARTS = 5_000;

it('never delays a script that runs one command after another', () => {
  const limits = createProcessLimits({ size: 10 });
  limits.admit(SHELL, 1, 0);
  const delays = Array.from({ length: STARTS }, (_, at) => {
    const child = limits.admit(SHELL + 1 + at, SHELL, 0);
    child.leave();
    return child.delayMs;
  });
  expect(Math.max(...delays)).toBe(0);
});

it('delays a script that keeps starting its own successor', () => {
  const limits = createProcessLimits({ size: 10 });
  let last = limits.admit(SHELL, 1, 0);
  for (let pid = SHELL + 1; pid < STARTS; pid++) {
    const next = limits.admit(pid, pid - 1, 0);
    last.leave();
    last = next;
  }
  expect(last.delayMs).toBeGreaterThan(5_000);
});
