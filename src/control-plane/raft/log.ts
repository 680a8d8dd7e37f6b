/** A member's log in memory (§5.3). Indexes start at 1, and terms never decrease from one entry to the next. */
import type { Entry } from './types.ts';

/** The index and term that identify an entry. They're unique because a term has one leader, and a leader never changes its entries. */
type EntryId = Pick<Entry, 'index' | 'term'>;

/** The entries after the log's base. The base is the last entry that a snapshot has replaced (§7). */
export class Log {
  #base: EntryId;
  readonly #entries: Entry[];

  constructor({ index, term }: EntryId, entries: readonly Entry[]) {
    this.#base = { index, term };
    this.#entries = [...entries];
  }

  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return (this.#entries.at(-1) ?? this.#base).term;
  }

  entryAt(index: number): Entry | undefined {
    return this.#entries[index - this.firstIndex];
  }

  /**
   * Returns the term of the entry at `index`. That includes the last compacted entry, because an append has to name the entry before its
   * first one.
   */
  termAt(index: number): number | undefined {
    return index === this.#base.index ? this.#base.term : this.entryAt(index)?.term;
  }

  /**
   * Returns the entries from `index` on whose data fits in `maxLength`. The first is included even if it's too long, or it could never be
   * sent.
   */
  entriesFrom(index: number, maxLength = Infinity): Entry[] {
    const entries: Entry[] = [];
    let length = 0;
    for (let entry = this.entryAt(index); entry; entry = this.entryAt(entry.index + 1)) {
      length += entry.data.length;
      if (length > maxLength && entries.length > 0) break;
      entries.push(entry);
    }
    return entries;
  }

  /**
   * Returns the highest index, up to `index`, at which this log could match another log whose entry at `index` has `term`. Terms never
   * decrease along a log, so entries with a newer term can't match. Compacted entries count as possible matches.
   */
  lastPossibleMatch(index: number, term: number): number {
    let low = 0;
    let high = Math.min(index, this.lastIndex);
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.termAt(middle) ?? 0) > term) high = middle - 1;
      else low = middle;
    }
    return low;
  }

  /** Adds an entry at its index, and drops any existing entries at or after that index. */
  put(entry: Entry): void {
    this.#entries.length = entry.index - this.firstIndex;
    this.#entries.push(entry);
  }

  /** Forgets the entries up to and including `index`. */
  compact(index: number): void {
    const entry = this.entryAt(index);
    if (!entry) return;
    this.#entries.splice(0, index - this.#base.index);
    this.#base = { index, term: entry.term };
  }
}
