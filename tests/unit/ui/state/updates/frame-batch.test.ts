import { expect, test, vi } from 'vitest';
import { createFrameBatch } from '../../../../../src/ui/state/updates/frame-batch.ts';

test('a burst of events is one update in the next frame', () => {
  const frames: (() => void)[] = [];
  const flush = vi.fn();
  const batch = createFrameBatch(
    flush,
    (callback) => frames.push(callback),
    (handle) => void frames.splice(handle - 1, 1),
  );
  batch.request();
  batch.request();
  expect(frames).toHaveLength(1);
  frames.shift()?.();
  expect(flush).toHaveBeenCalledOnce();
  batch.request();
  batch.cancel();
  expect(frames).toHaveLength(0);
});
