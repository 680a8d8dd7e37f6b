/** A bounded cache for cryptographic results. It evicts the oldest entry when it's full. */

const ENTRIES_MAX = 256;

export interface BoundedCache<T> {
  get(key: string): T | undefined;
  set(key: string, value: T): void;
}

export function createBoundedCache<T>(): BoundedCache<T> {
  const entries = new Map<string, T>();
  return {
    get: (key) => entries.get(key),
    set(key, value) {
      entries.set(key, value);
      if (entries.size > ENTRIES_MAX) entries.delete(entries.keys().next().value!);
    },
  };
}
