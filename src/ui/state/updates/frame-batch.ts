/**
 * Batches updates by animation frame or interval, so that a burst of events costs one update. A hidden page gets no frames, so callers must
 * bound what they buffer.
 */
import { UPDATE_INTERVAL_MS, type UpdateScheduler } from './update-scheduler.ts';

/** Any number of `request` calls lead to one flush, unless `cancel` is called first. */
export interface FrameBatch {
  request(): void;
  cancel(): void;
}

/** Creates a batch for a flush function. */
export type Batched = (flush: () => void) => FrameBatch;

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
 * Calls `flush` at most once per `everyMs()`. A hidden page flushes when it becomes visible. While `isYielding`, the flush is postponed.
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
