/** The events of each revision since the last compaction, for watchers that start in the past. Revisions may have gaps. */
import type { StoreEvent } from './version.ts';

type Events = readonly StoreEvent[];

const revisionOf = (events: Events): number => events[0]!.kv.modRevision;

export class RevisionLog {
  /** One entry per revision, in order. None is empty. */
  readonly #entries: Events[] = [];

  push(events: Events): void {
    this.#entries.push(events);
  }

  #countBelow(revision: number): number {
    let [low, high] = [0, this.#entries.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (revisionOf(this.#entries[middle]!) < revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the events of the first revision at or after `revision`, or undefined if there is none. */
  from(revision: number): Events | undefined {
    return this.#entries[this.#countBelow(revision)];
  }

  /**
   * Drops the revisions below `revision`, and the `prevKv` of that revision's own events. Returns the keys that changed in any revision up
   * to it.
   */
  compact(revision: number): Set<string> {
    const dropped = this.#entries.splice(0, this.#countBelow(revision));
    const oldest = this.#entries[0];
    if (oldest && revisionOf(oldest) === revision) {
      dropped.push(oldest);
      this.#entries[0] = oldest.map(({ type, kv }) => ({ type, kv, prevKv: undefined }));
    }
    return new Set(dropped.flatMap((events) => events.map(({ kv }) => kv.key)));
  }
}
