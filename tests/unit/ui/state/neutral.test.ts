import { describe, expect, test } from 'vitest';
import type { Lesson } from '#lessons';
import { mustStayNeutral } from '../../../../src/ui/state/neutral.ts';

describe('a headline stays neutral', () => {
  const steps = [{ guess: { id: 'first' } }, {}] as unknown as Lesson['steps'];

  test('until the step with the prediction has passed', () => {
    const at = (step: number): boolean => mustStayNeutral({ id: 'lose-quorum', steps }, { phase: 'working', step });
    expect([at(0), at(1), at(2)]).toEqual([true, false, false]);
  });

  test('while a lesson replays earlier steps', () => {
    expect(mustStayNeutral({ id: 'lose-quorum', steps }, { phase: 'preparing', step: 1 })).toBe(true);
  });

  test('in the lesson where the learner looks for the fault', () => {
    expect(mustStayNeutral({ id: 'find-the-fault', steps }, { phase: 'working', step: 1 })).toBe(true);
  });
});
