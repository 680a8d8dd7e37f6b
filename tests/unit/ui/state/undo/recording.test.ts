import { describe, expect, test } from 'vitest';
import { MOMENTS_MAX, OBJECTS_MAX, Recording, type Moment } from '../../../../../src/ui/state/undo/recording.svelte.ts';

describe('the recording', () => {
  const list = (length: number) => ({ items: Array.from({ length }) });
  const moment = (wallMs: number, pods = 0) => ({ wallMs, pods: list(pods), nodes: list(0), leases: list(0) }) as unknown as Moment;

  test('forgets the oldest moment that nobody looks at', () => {
    const recording = new Recording();
    recording.add((recording.shown = moment(0)));
    for (let at = 1; at <= MOMENTS_MAX; at++) recording.add(moment(at));
    expect(recording.moments).toHaveLength(MOMENTS_MAX);
    expect(recording.moments.slice(0, 2).map(({ wallMs }) => wallMs)).toEqual([0, 2]);
  });

  test('keeps fewer moments of a large cluster', () => {
    const recording = new Recording();
    for (const at of [1, 2, 3]) recording.add(moment(at, OBJECTS_MAX / 2));
    expect(recording.moments.map(({ wallMs }) => wallMs)).toEqual([2, 3]);
  });
});
