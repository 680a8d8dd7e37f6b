/** Finds the entries that have changed since the last snapshot. A snapshot stores a machine's memory as key-value entries of text. */

/** An entry's key and new value. Without `text`, the entry was deleted. */
export type EntryChange = readonly [key: string, text?: string];

/** A value that is already serialized as JSON. */
export class SavedText {
  constructor(readonly text: string) {}
}

/** The entries whose keys start with `prefix`. Their values must be immutable, because they're compared by identity. */
export interface Section {
  readonly prefix: string;
  /** Lists the values by the rest of their keys. It may leave a value undefined, and of several for one key the last counts. */
  readonly list: () => Iterable<readonly [key: string | number, value: unknown]>;
}

/** An entry's last value, and the number of the last comparison that found it. */
interface Known {
  value: unknown;
  round: number;
}

const isPlain = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Whether a value certainly has the same JSON as before. A program often lists a new copy of a flat, mutable record. */
function isSame(before: unknown, value: unknown): boolean {
  if (before === value) return true;
  if (before instanceof SavedText) return value instanceof SavedText && before.text === value.text;
  if (!isPlain(before) || !isPlain(value)) return false;
  for (const field in value) if (typeof value[field] === 'object' || value[field] !== before[field]) return false;
  for (const field in before) if (!(field in value)) return false;
  return true;
}

/**
 * Remembers the values of the last snapshot. A busy machine saves every few seconds, so nothing new is kept for an entry that hasn't
 * changed.
 */
export class EntryTracker {
  readonly #known = new Map<string, Map<string | number, Known>>();
  #round = 0;
  /** The texts that the machine has resumed from, until the first comparison. */
  #restored: Map<string, string>;

  constructor(entries: Iterable<readonly [string, string]> = []) {
    this.#restored = new Map(entries);
  }

  forget(): void {
    this.#known.clear();
    this.#restored = new Map();
  }

  /** Finds the entries that changed since the last call. Returns a function that serializes them, which is slower and can wait. */
  changesTo(sections: readonly Section[]): () => EntryChange[] {
    const round = ++this.#round;
    const changed = new Map<string, unknown>();
    for (const { prefix, list } of sections) {
      const known = this.#known.get(prefix) ?? new Map<string | number, Known>();
      this.#known.set(prefix, known);
      for (const [key, value] of list()) {
        if (value === undefined) continue;
        const entry = known.get(key);
        if (entry) entry.round = round;
        if (entry && isSame(entry.value, value)) continue;
        if (entry) entry.value = value;
        else known.set(key, { value, round });
        changed.set(prefix + key, value);
      }
    }
    const restored = this.#restored;
    this.#restored = new Map();
    const deleted = [...this.#dropUnlisted(), ...[...restored.keys()].filter((key) => !changed.has(key))];
    return () => {
      const changes: EntryChange[] = [];
      for (const [key, value] of changed) {
        const text = value instanceof SavedText ? value.text : JSON.stringify(value);
        if (text !== restored.get(key)) changes.push([key, text]);
      }
      for (const key of deleted) changes.push([key]);
      return changes;
    };
  }

  /** Forgets the entries that the last comparison didn't find, and returns their keys. */
  #dropUnlisted(): string[] {
    const keys: string[] = [];
    this.#known.forEach((known, prefix) => {
      known.forEach(({ round }, key) => {
        if (round === this.#round) return;
        known.delete(key);
        keys.push(prefix + key);
      });
      if (known.size === 0) this.#known.delete(prefix);
    });
    return keys;
  }
}
