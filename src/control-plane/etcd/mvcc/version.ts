/** One immutable version of a key. Real etcd stores it under a main revision and a sub revision, the change's position within its write. */
import { hashText } from '#host';
import type { etcd } from '#contracts';
import { utf8Length } from './key-range.ts';

type KeyValue = etcd.KeyValue;

export const NO_LEASE = '0';

export interface Version {
  /** The key and its value. A tombstone (the record of a deletion) has only `key` and `modRevision`, like etcd's DELETE events. */
  readonly kv: KeyValue;
  /** Position among the changes of its revision, from 0. */
  readonly sub: number;
  readonly isTombstone: boolean;
  /** The size in the database, including overhead. */
  readonly sizeBytes: number;
}

/** A change, as delivered to watchers. */
export interface StoreEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  /** The key's previous version. Undefined if the key didn't exist, or that version has been compacted. */
  readonly prevKv: KeyValue | undefined;
}

/** The approximate extra bytes that one version takes in etcd's database (bbolt), for its revision key, field tags and page overhead. */
const VERSION_OVERHEAD_BYTES = 40;

export function makeVersion(kv: KeyValue, sub: number, isTombstone: boolean): Version {
  const sizeBytes = VERSION_OVERHEAD_BYTES + utf8Length(kv.key) + utf8Length(kv.value);
  return { kv, sub, isTombstone, sizeBytes };
}

/** Returns a 32-bit hash of one version. The store's hash is the sum of these hashes. */
export function hashOfVersion({ kv, sub, isTombstone }: Version): number {
  const head = `${kv.modRevision}_${sub}_${isTombstone ? 't' : `${kv.createRevision}_${kv.version}_${kv.lease}`}\0`;
  return hashText(kv.value, hashText(kv.key, hashText(head)));
}

export function makeTombstone(key: string, modRevision: number, sub: number): Version {
  return makeVersion({ key, value: '', createRevision: 0, modRevision, version: 0, lease: NO_LEASE }, sub, true);
}

/** Position of the newest version at or below `revision`; -1 if all are newer. */
export function versionAt(versions: readonly Version[], revision: number): number {
  let low = 0;
  let high = versions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (versions[middle]!.kv.modRevision <= revision) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
