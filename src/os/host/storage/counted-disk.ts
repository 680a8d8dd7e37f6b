/** Counts a disk's pending operations, so that its machine knows when it's idle. */
import type { Disk } from './disk.ts';

/** Counts pending operations that take real time but no lab time. */
export interface PendingCounter {
  readonly size: number;
  count<T>(operation: Promise<T>): Promise<T>;
}

export function createPendingCounter(onSettled: () => void): PendingCounter {
  const settled = (): void => {
    counter.size--;
    onSettled();
  };
  const counter = {
    size: 0,
    count<T>(operation: Promise<T>): Promise<T> {
      counter.size++;
      operation.then(settled, settled);
      return operation;
    },
  };
  return counter;
}

/** The same disk, with each of its operations counted. */
export function countingDisk(disk: Disk, { count }: PendingCounter): Disk {
  return {
    log(name) {
      const log = disk.log(name);
      return {
        append: (firstIndex, entries, meta) => count(log.append(firstIndex, entries, meta)),
        compactTo: (index) => count(log.compactTo(index)),
        read: () => count(log.read()),
      };
    },
    records(name) {
      const records = disk.records(name);
      return {
        get: (key) => count(records.get(key)),
        put: (entries) => count(records.put(entries)),
        entries: (prefix) => count(records.entries(prefix)),
        keys: (prefix) => count(records.keys(prefix)),
      };
    },
    remove: (name) => count(disk.remove(name)),
  };
}
