import { describe, expect, test } from 'vitest';
import { MARK_PX, placeMarks, SPAN_MIN_MS } from '../../../../../../src/ui/features/cluster/time/timeline.ts';
import { MOMENTS_MAX } from '../../../../../../src/ui/state/undo/recording.svelte.ts';

describe('marks', () => {
  const marksAt = (...times: number[]) => times.map((wallMs) => ({ wallMs, labelPx: 100 }));

  test('stand at their time where there is room', () => {
    expect(placeMarks(marksAt(0, SPAN_MIN_MS), 600, 2 * SPAN_MIN_MS).map(({ leftPx }) => leftPx)).toEqual([0, 300]);
  });

  test('never touch each other or leave the strip, however narrow it is', () => {
    for (let stripPx = 0; stripPx < 900; stripPx += 7) {
      let edgePx = 0;
      for (const { leftPx, widthPx } of placeMarks(marksAt(0, 0, 1, 200_000, 399_999, 400_000, 400_000), stripPx, 400_000)) {
        expect(leftPx).toBeGreaterThanOrEqual(edgePx);
        edgePx = leftPx + widthPx;
      }
      expect(edgePx).toBeLessThanOrEqual(stripPx);
    }
  });

  test('keep the words of the newest on a crowded strip', () => {
    const crowd = marksAt(...Array.from({ length: MOMENTS_MAX }, (_, at) => at));
    expect(placeMarks(crowd, 450, 60).flatMap(({ hasLabel, mark }) => (hasLabel ? [mark.wallMs] : []))).toEqual([47, 48, 49]);
  });

  test('give way from the oldest on, words first, but the chosen one stays', () => {
    const marks = marksAt(1, 2, 3);
    expect(placeMarks(marks, 160, 3).map(({ hasLabel }) => hasLabel)).toEqual([false, false, true]);
    expect(placeMarks(marks, 2 * MARK_PX, 3).map(({ mark }) => mark.wallMs)).toEqual([2, 3]);
    expect(placeMarks(marks, 2 * MARK_PX, 3, 0).map(({ mark }) => mark.wallMs)).toEqual([1, 2]);
  });
});
