/** A bounded history of one kind's changes, so that a watch can start at a past revision. Older revisions get 410. */
import type { Change } from './version.ts';

/** Changes kept per kind. */
const RING_CAPACITY = 2048;

/** Remembers changes in order of revision. */
export interface Ring {
  add(change: Change): void;
  /** Returns the changes after `revision`, or undefined if some of them have been dropped from the history. */
  since(revision: number): Change[] | undefined;
  /** Clears the history, which then starts after `revision`. */
  reset(revision: number): void;
  /** Oldest revision a watch may start after. */
  readonly floor: number;
}

/** Creates an empty ring whose history starts after `revision`. */
export function createRing(revision: number, capacity = RING_CAPACITY): Ring {
  let changes: Change[] = [];
  let floor = revision;
  return {
    add(change) {
      changes.push(change);
      // Trimming in batches amortizes the cost of copying.
      if (changes.length >= capacity * 2) {
        const cut = changes.length - capacity;
        floor = changes[cut - 1]!.revision;
        changes = changes.slice(cut);
      }
    },
    since(after) {
      if (after < floor) return undefined;
      let low = 0;
      let high = changes.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (changes[middle]!.revision > after) high = middle;
        else low = middle + 1;
      }
      return changes.slice(low);
    },
    reset(at) {
      changes = [];
      floor = at;
    },
    get floor() {
      return floor;
    },
  };
}
