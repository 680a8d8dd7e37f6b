/**
 * Records on disk which log entries are stuck waiting for a commit, so that readers of the database file can leave them out.
 *
 * The lab's database file has the whole log, whereas a real one has only applied entries. Recording every commit would cost a second write,
 * so a member only records the first index that has been waiting for a while.
 */
import type { OpenStore, Process } from '#host';
import type { Entry } from '#raft';
import { errorMessage } from '#stdlib';

const RECORD = 'stalled';
const STALLED_AFTER_MS = 500;

/** Returns the index of the first entry that is recorded as waiting for a commit, or Infinity if there is none. */
export const firstStalledIndex = (records: ReadonlyMap<string, string>): number => Number(records.get(RECORD) ?? Infinity);

export class StalledEntries {
  #recorded: number;
  /**
   * The index of the first entry that may be waiting for a commit. After a restart, it's the index recorded on disk: older entries weren't
   * recorded as waiting, so their writes may have been acknowledged.
   */
  #first: number;
  #last = 0;
  #sinceMs: number | undefined;

  constructor(
    private readonly process: Pick<Process, 'clock' | 'telemetry'>,
    private readonly store: OpenStore,
  ) {
    this.#first = this.#recorded = firstStalledIndex(store.contents().records);
  }

  onWritten(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    this.#first = Math.min(this.#first, entries[0]!.index);
    this.#last = entries.at(-1)!.index;
  }

  /** Call this after each round of the Raft loop, even if it has applied nothing. */
  onApplied(index: number): void {
    if (index >= this.#recorded) this.#record(Infinity);
    if (index >= this.#first) {
      this.#first = index + 1;
      this.#sinceMs = undefined;
    }
    if (this.#first > this.#last || this.#first === this.#recorded) return;
    const nowMs = this.process.clock.monotonicMs();
    this.#sinceMs ??= nowMs;
    if (nowMs - this.#sinceMs >= STALLED_AFTER_MS) this.#record(this.#first);
  }

  #record(index: number): void {
    this.#recorded = index;
    this.store.records
      .put({ [RECORD]: index === Infinity ? undefined : String(index) })
      .catch((error: unknown) => this.process.telemetry.log('warning', 'failed to save the applied index', { error: errorMessage(error) }));
  }
}
