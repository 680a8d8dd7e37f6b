import { describe, expect, test } from 'vitest';
import type { Lab } from '#lab';
import { pauseCluster } from '../../../../../../src/ui/features/cluster/replay/pause.ts';

describe('the pause', () => {
  function pausable(rate: number) {
    const listeners = new Set<() => void>();
    const time = { rate, setRate: (wanted: number) => Promise.resolve(void (time.rate = wanted)) };
    const on = (_type: string, listener: () => void) => (listeners.add(listener), () => listeners.delete(listener));
    const course: { present?: { session: object } | undefined } = {};
    const resume = pauseCluster({ time, on } as unknown as Lab, { learning: { course } } as never);
    return { time, course, resume, changeCluster: () => listeners.forEach((listener) => listener()) };
  }

  test('ends at the earlier speed, and leaves a paused cluster paused', () => {
    for (const rate of [10, 0]) {
      const { time, resume } = pausable(rate);
      expect(time.rate).toBe(0);
      resume();
      expect(time.rate).toBe(rate);
    }
  });

  test("ends for the learner's own cluster when a lesson that came in between is closed", () => {
    const { time, course, resume, changeCluster } = pausable(1);
    course.present = { session: {} };
    resume();
    changeCluster();
    expect(time.rate).toBe(0);
    course.present = undefined;
    changeCluster();
    expect(time.rate).toBe(1);
  });
});
