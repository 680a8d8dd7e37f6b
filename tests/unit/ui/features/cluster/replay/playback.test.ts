import { expect, onTestFinished, test, vi } from 'vitest';
import { Playback } from '../../../../../../src/ui/features/cluster/replay/playback.svelte.ts';

test.each([
  ['ArrowDown ArrowDown ArrowUp', 1],
  ['ArrowLeft', 0],
  ['End ArrowRight', 3],
  ['End ArrowLeft', 2],
  ['End Home', 0],
])('the keys %s lead to step %i of four, and stop the playing', (keys, index) => {
  const playback = new Playback(4);
  playback.toggle();
  for (const key of keys.split(' ')) playback.press(key);
  expect([playback.index, playback.isPlaying]).toEqual([index, false]);
});

test('Play shows each step for the chosen time, stops at the last, and then starts over', () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const playback = new Playback(3);
  const after = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return [playback.index, playback.isPlaying];
  };
  playback.seconds = 6;
  playback.toggle();
  playback.schedule();
  expect([after(5_999), after(1)]).toEqual([
    [0, true],
    [1, true],
  ]);
  playback.schedule();
  expect(after(6_000)).toEqual([2, false]);
  playback.toggle();
  expect(after(0)).toEqual([0, true]);
});
