/**
 * The multi-version key-value store, like etcd's mvcc package without its bbolt file. It keeps every version of each key, so a read can ask
 * for any revision that isn't compacted. It's pure and synchronous, so the same commands give the same state on every member. Range
 * options, transactions and request validation are in the neighboring files.
 */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import type { KeyRange } from './key-range.ts';
import { RevisionLog } from './revision-log.ts';
import { SortedKeys } from './sorted-keys.ts';
import { hashOfVersion, makeTombstone, makeVersion, versionAt, type StoreEvent, type Version } from './version.ts';

type KeyValue = etcd.KeyValue;

/** The result of a range read. `count` covers the whole range, while `kvs` stops at the limit. */
export interface RangeResult {
  readonly kvs: KeyValue[];
  readonly count: number;
}

/** The store's revisions in a snapshot. */
export interface StoreImage {
  readonly revision: number;
  readonly compactRevision: number;
}

/**
 * One key in a snapshot, followed by its versions. A version is [value, create revision, mod revision, version, lease, position within its
 * revision]. A tombstone has version 0.
 */
export type KeyImage = readonly [key: string, ...versions: (readonly [string, number, number, number, string, number])[]];

const PAGE_BYTES = 4096;

export class Store {
  /** The newest revision; 1 before the first change. Grows by one per modifying request. */
  #revision = 1;
  /** The revision of the last compaction, or -1 before the first. Reads below it are refused. */
  #compactRevision = -1;
  /** Versions of each key in order; never empty. The last one is the newest. */
  readonly #versions = new Map<string, Version[]>();
  /** The keys of `#versions` in sorted order, including deleted keys that haven't been compacted away. */
  readonly #keys = new SortedKeys();
  /** The keys that currently exist: their newest version isn't a tombstone. */
  readonly #liveKeys = new SortedKeys();
  readonly #log = new RevisionLog();
  /** The events of the write in progress, or undefined between writes. */
  #pending: StoreEvent[] | undefined;
  /** Bytes of all versions. */
  #sizeInUse = 0;
  /** The database file's size in bytes, which only shrinks on defragmentation. */
  #size = PAGE_BYTES;

  get revision(): number {
    return this.#revision;
  }
  get compactRevision(): number {
    return this.#compactRevision;
  }
  get sizeInUse(): number {
    return this.#sizeInUse;
  }
  get size(): number {
    return this.#size;
  }
  get keyCount(): number {
    return this.#liveKeys.size;
  }
  get log(): RevisionLog {
    return this.#log;
  }
  /** The pending revision if the current write has changed anything, and otherwise the latest one. */
  get writeRevision(): number {
    return this.#pending && this.#pending.length > 0 ? this.#revision + 1 : this.#revision;
  }

  #add(key: string, versions: Version[], version: Version): void {
    versions.push(version);
    this.#sizeInUse += version.sizeBytes;
    if (this.#sizeInUse > this.#size) this.#size = Math.ceil(this.#sizeInUse / PAGE_BYTES) * PAGE_BYTES;
    if (version.isTombstone) this.#liveKeys.delete(key);
    else if (version.kv.version === 1) this.#liveKeys.add(key);
  }

  #drop(version: Version): void {
    this.#sizeInUse -= version.sizeBytes;
  }

  /** Returns the newest version of a live key, including the changes of the write in progress. */
  current(key: string): KeyValue | undefined {
    const newest = this.#versions.get(key)?.at(-1);
    return newest && !newest.isTombstone ? newest.kv : undefined;
  }

  /** Throws `compacted` or `futureRevision` if the store can't be read at `revision`. Revision 0 means the newest. */
  checkRevision(revision: number): void {
    if (revision > this.#revision) throw etcdError('futureRevision');
    if (revision > 0 && revision < this.#compactRevision) throw etcdError('compacted');
  }

  /** Returns the keys and values in a range, in key order. A `revision` of 0 means the newest, and a `limit` of 0 means no limit. */
  range(range: KeyRange, revision = 0, limit = 0, countOnly = false): RangeResult {
    this.checkRevision(revision);
    const isNewest = revision <= 0 || revision === this.#revision;
    if (range.isSingle) {
      const kv = isNewest ? this.current(range.from) : this.#versionOf(range.from, revision);
      return { kvs: kv && !countOnly ? [kv] : [], count: kv ? 1 : 0 };
    }
    return isNewest ? this.#rangeNewest(range, limit, countOnly) : this.#rangeAt(range, revision, limit, countOnly);
  }

  #rangeNewest(range: KeyRange, limit: number, countOnly: boolean): RangeResult {
    const count = this.#liveKeys.count(range.from, range.end);
    const kvs: KeyValue[] = [];
    if (!countOnly) {
      for (const key of this.#liveKeys.range(range.from, range.end)) {
        kvs.push(this.#versions.get(key)!.at(-1)!.kv);
        if (kvs.length === limit) break;
      }
    }
    return { kvs, count };
  }

  #rangeAt(range: KeyRange, revision: number, limit: number, countOnly: boolean): RangeResult {
    const kvs: KeyValue[] = [];
    let count = 0;
    for (const key of this.#keys.range(range.from, range.end)) {
      const kv = this.#versionOf(key, revision);
      if (!kv) continue;
      count++;
      if (!countOnly && (limit === 0 || kvs.length < limit)) kvs.push(kv);
    }
    return { kvs, count };
  }

  #versionOf(key: string, revision: number): KeyValue | undefined {
    const versions = this.#versions.get(key);
    const version = versions?.[versionAt(versions, revision)];
    return version && !version.isTombstone ? version.kv : undefined;
  }

  /** Begins a write: all changes until `endWrite` are one revision. */
  beginWrite(): void {
    if (this.#pending) throw new Error('a write is under way');
    this.#pending = [];
  }

  /** Ends the write, and returns its events. If nothing changed, there are no events and no new revision. */
  endWrite(): readonly StoreEvent[] {
    // An array that has grown has room for 16 more items, and the log keeps one for each revision. A copy has its exact size.
    const events = this.#pending?.slice() ?? [];
    this.#pending = undefined;
    if (events.length > 0) {
      this.#revision++;
      this.#log.push(events);
    }
    return events;
  }

  #pendingEvents(): StoreEvent[] {
    if (!this.#pending) throw new Error('a change outside of a write');
    return this.#pending;
  }

  /** Stores a value, and returns the key's previous version. Call it between `beginWrite` and `endWrite`. */
  put(key: string, value: string, lease: string): KeyValue | undefined {
    const events = this.#pendingEvents();
    const modRevision = this.#revision + 1;
    let versions = this.#versions.get(key);
    if (!versions) {
      versions = [];
      this.#versions.set(key, versions);
      this.#keys.add(key);
    }
    const newest = versions.at(-1);
    const prevKv = newest && !newest.isTombstone ? newest.kv : undefined;
    const kv: KeyValue = {
      // The versions of a key share one string.
      key: newest?.kv.key ?? key,
      value,
      createRevision: prevKv?.createRevision ?? modRevision,
      modRevision,
      version: (prevKv?.version ?? 0) + 1,
      lease,
    };
    this.#add(key, versions, makeVersion(kv, events.length, false));
    events.push({ type: 'PUT', kv, prevKv });
    return prevKv;
  }

  /** Deletes the live keys in a range, and returns their last values in key order. Call it between `beginWrite` and `endWrite`. */
  deleteRange(range: KeyRange): KeyValue[] {
    const events = this.#pendingEvents();
    const { kvs } = this.range(range);
    for (const prevKv of kvs) {
      const tombstone = makeTombstone(prevKv.key, this.#revision + 1, events.length);
      this.#add(prevKv.key, this.#versions.get(prevKv.key)!, tombstone);
      events.push({ type: 'DELETE', kv: tombstone.kv, prevKv });
    }
    return kvs;
  }

  /**
   * Drops the versions superseded at `revision`. That revision's own events are kept, including deletions, because a watch can start there.
   * Throws `compacted` or `futureRevision`.
   */
  compact(revision: number): void {
    if (revision <= this.#compactRevision) throw etcdError('compacted');
    if (revision > this.#revision) throw etcdError('futureRevision');
    this.#compactRevision = revision;
    // Only a key changed since the last compaction can have a version to drop.
    for (const key of this.#log.compact(revision)) this.#prune(key, revision);
  }

  /** Advances the revision to at least `revision`, without losing any history. Call it before making the changes of a write. */
  skipTo(revision: number): void {
    this.#revision = Math.max(this.#revision, revision);
  }

  #prune(key: string, revision: number): void {
    const versions = this.#versions.get(key);
    if (!versions) return;
    let keptFrom = Math.max(0, versionAt(versions, revision));
    const oldest = versions[keptFrom]!;
    if (oldest.isTombstone && oldest.kv.modRevision < revision) keptFrom++;
    for (let at = 0; at < keptFrom; at++) this.#drop(versions[at]!);
    versions.splice(0, keptFrom);
    if (versions.length > 0) return;
    this.#versions.delete(key);
    this.#keys.delete(key);
  }

  /** Compacts this store, and returns a copy whose revision is `by` higher and marked as compacted. */
  bumped(by: number): Store {
    if (this.#compactRevision < this.#revision) this.compact(this.#revision);
    const revision = this.#revision + by;
    return Store.restore({ revision, compactRevision: revision }, this.keyImages());
  }

  /** Shrinks the file size to the pages in use. */
  defragment(): void {
    this.#size = Math.max(PAGE_BYTES, Math.ceil(this.#sizeInUse / PAGE_BYTES) * PAGE_BYTES);
  }

  /** Hashes all versions up to `revision` (0 means the newest). Members that have compacted to the same revision get the same hash. */
  hashAt(revision = 0): number {
    this.checkRevision(revision);
    const upTo = revision <= 0 ? this.#revision : revision;
    let hash = 0;
    for (const versions of this.#versions.values()) {
      for (const version of versions) if (version.kv.modRevision <= upTo) hash = (hash + hashOfVersion(version)) >>> 0;
    }
    return hash;
  }

  /** Returns the revisions for a snapshot. `keyImages` provides the data. */
  image(): StoreImage {
    return { revision: this.#revision, compactRevision: this.#compactRevision };
  }

  *keyImages(): Generator<KeyImage> {
    for (const key of this.#keys.range('', undefined)) {
      const versions = this.#versions.get(key)!;
      yield [key, ...versions.map(({ kv, sub }) => [kv.value, kv.createRevision, kv.modRevision, kv.version, kv.lease, sub] as const)];
    }
  }

  /** Rebuilds a store from the output of `image` and `keyImages`. */
  static restore(image: StoreImage, keys: Iterable<KeyImage>): Store {
    const store = new Store();
    store.#revision = image.revision;
    store.#compactRevision = image.compactRevision;
    const base = Math.max(image.compactRevision, 2);
    const byRevision = new Map<number, { sub: number; event: StoreEvent }[]>();
    for (const [key, ...versionImages] of keys) {
      const versions: Version[] = [];
      store.#versions.set(key, versions);
      store.#keys.add(key);
      let prevKv: KeyValue | undefined;
      for (const [value, createRevision, modRevision, version, lease, sub] of versionImages) {
        const made =
          version === 0
            ? makeTombstone(key, modRevision, sub)
            : makeVersion({ key, value, createRevision, modRevision, version, lease }, sub, false);
        store.#add(key, versions, made);
        if (!made.isTombstone) store.#liveKeys.add(key);
        if (modRevision >= base) {
          const event: StoreEvent = {
            type: made.isTombstone ? 'DELETE' : 'PUT',
            kv: made.kv,
            prevKv: modRevision === image.compactRevision ? undefined : prevKv,
          };
          const events = byRevision.get(modRevision);
          if (events) events.push({ sub, event });
          else byRevision.set(modRevision, [{ sub, event }]);
        }
        prevKv = made.isTombstone ? undefined : made.kv;
      }
    }
    for (const [, events] of [...byRevision].sort(([one], [other]) => one - other)) {
      events.sort((one, other) => one.sub - other.sub);
      store.#log.push(events.map(({ event }) => event));
    }
    store.defragment();
    return store;
  }
}
