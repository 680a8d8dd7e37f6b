/** Finds the entries that have changed since the last snapshot. A snapshot stores a machine's memory as key-value entries of text. */

/** An entry's key and new value. Without `text`, the entry was deleted. */
export type EntryChange = readonly [key: string, text?: string];

/** A value that is already serialized as JSON. */
export class SavedText {
  constructor(readonly text: string) {}
}

/** A machine's in-memory state at one instant, by entry key. The values must be immutable, because they're compared by identity. */
export type Values = Map<string, unknown>;

/** Remembers the values of the last snapshot. */
export class EntryTracker {
  #known: Values;

  constructor(entries: ReadonlyMap<string, string>) {
    this.#known = new Map([...entries].map(([key, text]) => [key, new SavedText(text)]));
  }

  forget(): void {
    this.#known = new Map();
  }

  /** Returns the entries that changed since the last call. A value that is the same object as before isn't serialized again. */
  changesTo(values: Values): EntryChange[] {
    const changes: EntryChange[] = [];
    for (const [key, value] of values) {
      const before = this.#known.get(key);
      if (before === value) continue;
      const text = value instanceof SavedText ? value.text : JSON.stringify(value);
      if (!(before instanceof SavedText && before.text === text)) changes.push([key, text]);
    }
    for (const key of this.#known.keys()) if (!values.has(key)) changes.push([key]);
    this.#known = values;
    return changes;
  }
}
