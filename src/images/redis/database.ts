/** A Redis server's keys, values and expiry times. dump.rdb is JSON here instead of Redis's binary format. */

export type Value =
  | { readonly type: 'string'; text: string }
  | { readonly type: 'list'; readonly items: string[] }
  | { readonly type: 'hash'; readonly fields: Map<string, string> }
  | { readonly type: 'set'; readonly members: Set<string> }
  | { readonly type: 'zset'; readonly scores: Map<string, number> };

type ValueOf<T extends Value['type']> = Extract<Value, { readonly type: T }>;

/** An error whose message is sent as the command's reply, such as `ERR …` or `WRONGTYPE …`. */
export class CommandError extends Error {}

export const DATABASE_COUNT = 16;

/** One numbered database of a server. */
export interface Database {
  readonly index: number;
  select(index: number): Database;
  /** All of the server's databases that have been used, by number. */
  all(): Database[];
  /** The value of a key that has not expired. */
  get(key: string): Value | undefined;
  /** Returns a key's value, or undefined if it's missing. Throws CommandError (WRONGTYPE) if it has another type. */
  of<T extends Value['type']>(key: string, type: T): ValueOf<T> | undefined;
  /** Like `of`, but creates an empty value if the key is missing. */
  ensure<T extends Exclude<Value['type'], 'string'>>(key: string, type: T): ValueOf<T>;
  /** Sets a value and clears the key's expiry. */
  set(key: string, value: Value): void;
  remove(key: string): boolean;
  /** Removes a list, hash or set that has become empty, as Redis does. */
  removeIfEmpty(key: string): void;
  /** Returns the key's expiry as wall-clock milliseconds, or undefined if it has none. */
  expiry(key: string): number | undefined;
  setExpiry(key: string, atMs: number | undefined): void;
  keys(): string[];
  clear(): void;
  /** How many keys have expired since the start. */
  readonly expired: number;
  /** Serializes the keys of all databases. */
  dump(): string;
  /** Replaces all databases with a dump. Throws if it's invalid. */
  load(text: string): void;
}

const empty: { readonly [T in Exclude<Value['type'], 'string'>]: () => ValueOf<T> } = {
  list: () => ({ type: 'list', items: [] }),
  hash: () => ({ type: 'hash', fields: new Map() }),
  set: () => ({ type: 'set', members: new Set() }),
  zset: () => ({ type: 'zset', scores: new Map() }),
};

function sizeOf(value: Value): number {
  if (value.type === 'string') return 1;
  if (value.type === 'list') return value.items.length;
  if (value.type === 'hash') return value.fields.size;
  return value.type === 'set' ? value.members.size : value.scores.size;
}

interface DumpedKey {
  readonly key: string;
  /** The number of the key's database. It's omitted for database 0. */
  readonly db?: number;
  readonly type: Value['type'];
  readonly value: unknown;
  readonly expiresAtMs?: number;
}

function dumped(value: Value): unknown {
  if (value.type === 'string') return value.text;
  if (value.type === 'list') return value.items;
  if (value.type === 'hash') return [...value.fields];
  return value.type === 'set' ? [...value.members] : [...value.scores];
}

function undumped({ type, value }: DumpedKey): Value {
  if (type === 'string') return { type, text: value as string };
  if (type === 'list') return { type, items: value as string[] };
  if (type === 'hash') return { type, fields: new Map(value as [string, string][]) };
  return type === 'set' ? { type, members: new Set(value as string[]) } : { type, scores: new Map(value as [string, number][]) };
}

function dumpedKeys(database: Database): DumpedKey[] {
  return database.keys().flatMap((key) => {
    const [value, expiresAtMs] = [database.get(key), database.expiry(key)];
    const db = database.index === 0 ? {} : { db: database.index };
    return value ? [{ key, ...db, type: value.type, value: dumped(value), ...(expiresAtMs !== undefined && { expiresAtMs }) }] : [];
  });
}

function load(first: Database, text: string): void {
  const entries = JSON.parse(text) as DumpedKey[];
  for (const database of first.all()) database.clear();
  for (const entry of entries) {
    const database = first.select(entry.db ?? 0);
    database.set(entry.key, undumped(entry));
    database.setExpiry(entry.key, entry.expiresAtMs);
  }
}

/** Creates an empty database. Expired keys are removed on access. `siblings` are the server's other databases. */
export function createDatabase(nowMs: () => number, index = 0, siblings = new Map<number, Database>()): Database {
  const values = new Map<string, Value>();
  const expiries = new Map<string, number>();
  let expired = 0;
  const get = (key: string): Value | undefined => {
    const atMs = expiries.get(key);
    if (atMs !== undefined && atMs <= nowMs()) {
      values.delete(key);
      expiries.delete(key);
      expired++;
    }
    return values.get(key);
  };
  const of = <T extends Value['type']>(key: string, type: T): ValueOf<T> | undefined => {
    const value = get(key);
    if (value && value.type !== type) throw new CommandError('WRONGTYPE Operation against a key holding the wrong kind of value');
    return value as ValueOf<T> | undefined;
  };
  const keys = (): string[] => [...values.keys()].filter((key) => get(key) !== undefined);
  const remove = (key: string): boolean => {
    const isThere = get(key) !== undefined;
    values.delete(key);
    expiries.delete(key);
    return isThere;
  };
  const clear = (): void => {
    values.clear();
    expiries.clear();
  };
  const database: Database = {
    index,
    select: (other) => siblings.get(other) ?? createDatabase(nowMs, other, siblings),
    all: () => [...siblings.values()].sort((a, b) => a.index - b.index),
    get,
    of,
    ensure(key, type) {
      const found = of(key, type);
      if (found) return found;
      const made = empty[type]();
      values.set(key, made);
      return made;
    },
    set(key, value) {
      values.set(key, value);
      expiries.delete(key);
    },
    remove,
    removeIfEmpty(key) {
      const value = values.get(key);
      if (value && sizeOf(value) === 0) remove(key);
    },
    expiry: (key) => (get(key) ? expiries.get(key) : undefined),
    setExpiry(key, atMs) {
      if (atMs === undefined) expiries.delete(key);
      else expiries.set(key, atMs);
    },
    keys,
    clear,
    get expired() {
      return expired;
    },
    dump: () => JSON.stringify(database.all().flatMap(dumpedKeys)),
    load: (text) => load(database, text),
  };
  siblings.set(index, database);
  return database;
}
