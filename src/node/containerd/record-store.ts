/** containerd's metadata store, which survives restarts. The real one uses bolt, and this one writes one file per record. */
import type { Files } from '#host';

/** A set of records by id, in memory and in a directory. */
export interface RecordStore<T extends { readonly id: string }> {
  get(id: string): T | undefined;
  /** Returns all records, or only those in one group, such as one pod's. */
  list(group?: string): T[];
  put(record: T): void;
  remove(id: string): void;
}

/** Reads one record. Returns undefined if the file holds none. */
export function readRecord<T>(files: Files, path: string): T | undefined {
  try {
    const record = JSON.parse(files.readText(path)) as T & { readonly id?: unknown };
    return typeof record.id === 'string' ? record : undefined;
  } catch {
    // The file is incomplete, because a power cut interrupted its write.
    return undefined;
  }
}

/**
 * Loads a directory's records. A file that a power cut left half written is deleted and reported to `onTorn`. `written` is called after
 * each `put`, so the caller can sync. `groupOf` indexes records, and a record must never change its group.
 */
export function openRecordStore<T extends { readonly id: string }>(
  files: Files,
  directory: string,
  onTorn: (path: string) => void,
  written: () => void,
  groupOf: (record: T) => string | undefined = () => undefined,
): RecordStore<T> {
  files.makeDirectory(directory, { recursive: true });
  const records = new Map<string, T>();
  const groups = new Map<string | undefined, Map<string, T>>();
  const keep = (record: T): void => {
    const group = groupOf(record);
    records.set(record.id, record);
    groups.set(group, (groups.get(group) ?? new Map<string, T>()).set(record.id, record));
  };
  for (const name of files.list(directory)) {
    const path = `${directory}/${name}`;
    const record = readRecord<T>(files, path);
    if (record) keep(record);
    else {
      onTorn(path);
      files.remove(path);
    }
  }
  const pathOf = (id: string): string => `${directory}/${id}.json`;
  return {
    get: (id) => records.get(id),
    list: (group) => [...((group === undefined ? records : groups.get(group))?.values() ?? [])],
    put(record) {
      keep(record);
      files.write(pathOf(record.id), JSON.stringify(record));
      written();
    },
    remove(id) {
      const record = records.get(id);
      if (!record) return;
      records.delete(id);
      const group = groups.get(groupOf(record))!;
      group.delete(id);
      if (group.size === 0) groups.delete(groupOf(record));
      if (files.stat(pathOf(id))) files.remove(pathOf(id));
    },
  };
}
