/** What the data centre remembers, as it is now: changes count at once, and are stored in the order they came. */
import { errorMessage } from '#stdlib';
import type { Events } from '../api/events.ts';
import { factEvent, type LabFact } from '../spec/facts.ts';
import type { LabStore, StoredLab } from '../storage/lab-store.ts';

/** What every save says anew of the wall clock. */
export type ClockMark = Pick<StoredLab, 'lastWallMs' | 'pace'>;

/** The state of one lab. */
export interface LabState {
  readonly stored: StoredLab;
  /** Takes a change; resolves when it is durable. Rejects where it cannot be stored, which an `error` event tells as well. */
  save(change: Partial<StoredLab>): Promise<void>;
  /** Takes another state, which counts only once it is durable. Changes that come meanwhile are the old one's, and go with it. */
  replace(stored: StoredLab): Promise<void>;
}

/** No fault reaches the lab's own store, so a full disk there is the browser's storage. */
function whyNotStored(error: unknown): LabFact {
  const isStorageFull = error instanceof Error && 'code' in error && error.code === 'full';
  return { what: 'not-stored', reason: errorMessage(error), ...(isStorageFull && { isStorageFull }) };
}

/** The state that `stored` tells of. `markClock` is asked at every save. */
export function createLabState(store: LabStore, stored: StoredLab, events: Events, markClock: () => ClockMark): LabState {
  let newest = stored;
  let saving: Promise<void> = Promise.resolve();
  let written: StoredLab | undefined;
  let replaced = 0;
  return {
    get stored() {
      return newest;
    },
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
      newest = { ...others, ...change, ...markClock() };
      const before = replaced;
      // Changes that have waited for the same write share the next one.
      const write = async (): Promise<void> => {
        const state = newest;
        if (before !== replaced || state === written) return;
        await store.save(state);
        written = state;
      };
      const saved = saving.then(write, write);
      saving = saved;
      saved.catch((error: unknown) => events.emit('error', factEvent(whyNotStored(error))));
      return saved;
    },
  };
}
