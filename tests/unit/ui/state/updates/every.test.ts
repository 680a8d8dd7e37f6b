import { expect, onTestFinished, test, vi } from 'vitest';
import { every } from '../../../../../src/ui/state/updates/every.ts';

test('work repeats until it is stopped', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const work = vi.fn();
  const stop = every(100, work);
  vi.advanceTimersByTime(250);
  stop();
  vi.advanceTimersByTime(250);
  expect(work).toHaveBeenCalledTimes(2);
});
