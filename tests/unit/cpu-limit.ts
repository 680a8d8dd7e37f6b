/** For tests that guard against quadratic work. Unlike a timeout, CPU time doesn't grow when the computer is busy. */
import { expect } from 'vitest';

export function withinCpuSeconds<Result>(limit: number, work: () => Result): Result {
  const before = process.cpuUsage();
  const result = work();
  expect(process.cpuUsage(before).user / 1e6, 'seconds of CPU time').toBeLessThan(limit);
  return result;
}
