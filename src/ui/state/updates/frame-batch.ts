/**
 * Gathers what happens between two animation frames, or between two scheduled updates, so that a burst of events costs one update.
 * Hidden pages have no frames: the gathering must be bounded by its owner.
 */
import { UPDATE_INTERVAL_MS, type UpdateScheduler } from './update-scheduler.ts';

/** Calls `flush` once in the next frame, however often it is asked; `cancel` forgets it. */
export interface FrameBatch {
  request(): void;
  cancel(): void;
}

/** Makes the batch of somebody who has something to show. */
export type Batched = (flush: () => void) => FrameBatch;

/** A batch of its own; `requestFrame` and `cancelFrame` are the window's, or a test's. */
export function createFrameBatch(
  flush: () => void,
  requestFrame: (callback: () => void) => number = requestAnimationFrame,
  cancelFrame: (handle: number) => void = cancelAnimationFrame,
): FrameBatch {
  let handle: number | undefined;
  return {
    request() {
      handle ??= requestFrame(() => {
        handle = undefined;
        flush();
      });
    },
    cancel() {
      if (handle !== undefined) cancelFrame(handle);
      handle = undefined;
    },
  };
}

/**
 * Calls `flush` at most once in `everyMs` (read each time), however often it is requested. A hidden page waits for the
 * frame it is seen in. While `isYielding`, the batch skips its turns.
 */
export function createPacedBatch(
  scheduler: UpdateScheduler,
  flush: () => void,
  everyMs = (): number => UPDATE_INTERVAL_MS,
  isYielding = (): boolean => false,
): FrameBatch {
  const frame = createFrameBatch(flush);
  let forget: (() => void) | undefined;
  return {
    request() {
      forget ??= scheduler.at(everyMs(), () => {
        forget = undefined;
        if (document.hidden) frame.request();
        else if (isYielding()) this.request();
        else flush();
      });
    },
    cancel() {
      forget?.();
      forget = undefined;
      frame.cancel();
    },
  };
}

/** Batches that are shown together, when their owner calls `show`. */
interface SharedBatches {
  readonly batch: Batched;
  /** Shows what was requested since the last time. */
  show(): void;
}

/** No batch yet. */
export function createSharedBatches(): SharedBatches {
  const requested = new Set<() => void>();
  return {
    batch: (flush) => ({ request: () => void requested.add(flush), cancel: () => void requested.delete(flush) }),
    show() {
      const flushes = [...requested];
      requested.clear();
      for (const flush of flushes) flush();
    },
  };
}
