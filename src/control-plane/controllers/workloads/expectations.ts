/**
 * Expectations track the creations and deletions that a controller has requested but not yet seen in its cache. It waits for them before
 * acting on the same owner again, so it never creates too many pods.
 */
import type { Clock } from '#host';

/** How long expectations last, so that a missed watch event doesn't block the controller forever. */
const EXPIRE_MS = 300_000;

/** Expectations by the key of the owner. */
export interface Expectations {
  expectCreations(key: string, count: number): void;
  expectDeletions(key: string, names: readonly string[]): void;
  created(key: string): void;
  deleted(key: string, name: string): void;
  areMet(key: string): boolean;
  forget(key: string): void;
}

export function createExpectations(clock: Clock): Expectations {
  const open = new Map<string, { creations: number; deletions: Set<string>; sinceMs: number }>();
  const isExpired = ({ sinceMs }: { sinceMs: number }): boolean => clock.monotonicMs() - sinceMs > EXPIRE_MS;
  const entryOf = (key: string) => {
    const known = open.get(key);
    const entry = known && !isExpired(known) ? known : { creations: 0, deletions: new Set<string>(), sinceMs: 0 };
    entry.sinceMs = clock.monotonicMs();
    open.set(key, entry);
    return entry;
  };
  return {
    expectCreations: (key, count) => void (entryOf(key).creations += count),
    expectDeletions(key, names) {
      const entry = entryOf(key);
      for (const name of names) entry.deletions.add(name);
    },
    created(key) {
      const entry = open.get(key);
      if (entry && entry.creations > 0) entry.creations--;
    },
    deleted: (key, name) => void open.get(key)?.deletions.delete(name),
    areMet(key) {
      const entry = open.get(key);
      return !entry || (entry.creations === 0 && entry.deletions.size === 0) || isExpired(entry);
    },
    forget: (key) => void open.delete(key),
  };
}
