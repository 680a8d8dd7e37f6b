/** A checkpoint in memory. `resume` takes a snapshot, and returns the checkpoint that the resumed process would get. */
import { NO_CHECKPOINT, type Checkpoint } from '#host';

export interface TestCheckpoint extends Checkpoint {
  resume(): TestCheckpoint;
}

export function createTestCheckpoint(saved: Record<string, unknown> = {}): TestCheckpoint {
  const savers = new Map<string, () => unknown>();
  function within(prefix: string): Checkpoint {
    function keep<T>(name: string, save: () => T | undefined): T | undefined {
      savers.set(prefix + name, save);
      return saved[prefix + name] as T | undefined;
    }
    const keepEach = <T>(name: string, list: () => Iterable<readonly [string, T]>) => new Map(keep(name, () => [...list()]));
    function map<T>(name: string): Map<string, T> {
      const entries: Map<string, T> = keepEach(name, () => entries);
      return entries;
    }
    return { ...NO_CHECKPOINT, keep, keepEach, map, within: (part) => within(`${prefix}${part}/`) };
  }
  const snapshot = (): string => JSON.stringify(Object.fromEntries([...savers].map(([name, save]) => [name, save()])));
  return { ...within(''), resume: () => createTestCheckpoint(JSON.parse(snapshot())) };
}
