/** The in-memory copy of the lab's stored state. Changes are visible at once, and are written to the store in order. */
import type { PlannedMachine } from '#spec';
import { errorMessage } from '#stdlib';
import { factEvent, type LabFact } from '#facts';
import type { Events } from '../api/events.ts';
import type { LabStore, StoredLab } from '../storage/lab-store.ts';

/** The clock fields that every save refreshes. */
export type ClockMark = Pick<StoredLab, 'lastWallMs' | 'pace'>;

export interface LabState {
  readonly stored: StoredLab;
  /** The cluster's machines, or an empty list while `isReplacing` is set. */
  readonly plan: readonly PlannedMachine[];
  /** True while the old cluster has stopped and the new cluster's disks aren't written yet. */
  isReplacing: boolean;
  isClosed: boolean;
  /** Sets the function that supplies the clock fields for every later save. */
  useClock(markClock: () => ClockMark): void;
  /** Sets the function that supplies the timeline for every later save. */
  useTimeline(encode: () => string | undefined): void;
  /** Applies a change, and resolves when it's durable. If the write fails, it rejects and emits an `error` event. */
  save(change: Partial<StoredLab>): Promise<void>;
  /** Replaces the whole state once the new one is durable. Changes made in the meantime are discarded with the old state. */
  replace(stored: StoredLab): Promise<void>;
}

/**
 * Describes a failed save. Injected disk faults never affect the lab's own store, so the code `full` means that browser storage is full.
 */
function whyNotStored(error: unknown): LabFact {
  const isStorageFull = error instanceof Error && 'code' in error && error.code === 'full';
  return { what: 'not-stored', reason: errorMessage(error), ...(isStorageFull && { isStorageFull }) };
}

export function createLabState(store: LabStore, stored: StoredLab, events: Events): LabState {
  let markClock: (() => ClockMark) | undefined;
  let encodeTimeline: (() => string | undefined) | undefined;
  let newest = stored;
  let saving: Promise<void> = Promise.resolve();
  let written: StoredLab | undefined;
  let replaced = 0;
  return {
    get stored() {
      return newest;
    },
    get plan() {
      return this.isReplacing ? [] : newest.plan;
    },
    isReplacing: false,
    isClosed: false,
    useClock: (mark) => void (markClock = mark),
    useTimeline: (encode) => void (encodeTimeline = encode),
    replace(other) {
      const write = async (): Promise<void> => {
        await store.save(other);
        newest = other;
        replaced++;
      };
      return (saving = saving.then(write, write));
    },
    save(change) {
      const { pace: _old, ...others } = newest;
      newest = { ...others, ...change, ...markClock?.() };
      const before = replaced;
      // Changes that arrive during one write are batched into the next.
      const write = async (): Promise<void> => {
        const state = newest;
        if (before !== replaced || state === written) return;
        await store.save(encodeTimeline ? { ...state, timeline: encodeTimeline() } : state);
        written = state;
      };
      const saved = saving.then(write, write);
      saving = saved;
      saved.catch((error: unknown) => events.emit('error', factEvent(whyNotStored(error))));
      return saved;
    },
  };
}
