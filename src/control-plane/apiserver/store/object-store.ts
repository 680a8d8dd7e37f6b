/**
 * Stores objects in etcd (apiserver storage/etcd3). Every write compares the key's mod revision, and updates are retried on conflict.
 * Objects with a TTL are attached to shared leases.
 */
import type { Kind } from '#api';
import type { KubeObject } from '#apimachinery';
import type { etcd } from '#contracts';
import type { Clock } from '#host';
import { encodeStored, splicedText, withResourceVersion } from './codec.ts';
import { storageError } from './errors.ts';
import type { RequestWork } from '../costs/request-work.ts';
import type { Trace } from '../trace.ts';
import type { Version } from '../watch-cache/version.ts';
import type { Etcd, EtcdCall } from './etcd.ts';
import { createSharedLeases, type LeaseFor } from './shared-leases.ts';

/** The most compare-and-swap attempts before the request fails. */
const GUARDED_TRIES_MAX = 100;

/** The operations' names in slow request traces. */
const STEP_NAMES: Readonly<Record<string, string>> = {
  get: 'cacher.Get',
  list: 'List(recursive=true) etcd3',
  create: 'Create etcd3',
  update: 'GuaranteedUpdate etcd3',
  delete: 'Object deleted from database',
};

/** An object as read from etcd. Treat it as read-only, because the watch cache may share it. */
export interface Stored<T extends KubeObject = KubeObject> {
  readonly key: string;
  readonly object: T;
  readonly modRevision: number;
  /** Whether an update should rewrite the value even if it's unchanged, for example because it was encrypted with an old key. */
  readonly isOutdated?: boolean;
}
/**
 * An update of another object, such as a ResourceQuota, in the same transaction as a write. `modRevision` is the revision that it replaces.
 */
export interface LinkedWrite extends Stored {
  readonly kind: Kind;
}
/**
 * Reads the other objects that must change in the same transaction as a write, and returns their new versions. It's called again when
 * one of them has changed in the meantime, and it may throw to refuse the write.
 */
export type PrepareLinked = () => Promise<readonly LinkedWrite[]>;
export type UpdateDecision =
  { readonly put: KubeObject; readonly linked?: PrepareLinked | undefined } | { readonly keep: true } | { readonly remove: true };
export interface StoredPage {
  readonly items: readonly Version[];
  /** Revision of the store at the read. */
  readonly revision: number;
  readonly more: boolean;
  readonly count: number;
}

export interface ObjectStore {
  get(kind: Kind, key: string): Promise<Stored | undefined>;
  list(kind: Kind, start: string, end: string, options: { limit?: number; revision?: number }): Promise<StoredPage>;
  /** Stores a new object and returns it, or returns undefined if the key already exists. */
  create(kind: Kind, key: string, object: KubeObject, linked?: PrepareLinked): Promise<KubeObject | undefined>;
  /**
   * Runs a read-modify-write loop that retries on conflict. `cached` saves the first read. `decide` gets undefined for a missing key, and
   * may throw. Returns the resulting object, or its last state if it was removed.
   */
  update(
    kind: Kind,
    key: string,
    decide: (current: Stored | undefined) => Promise<UpdateDecision>,
    options?: { cached?: Stored },
  ): Promise<KubeObject>;
  /** Returns the JSON of `object` if it's the object most recently read or written, which saves encoding it again. */
  jsonOf(object: KubeObject): string | undefined;
  /** Returns etcd's current revision, using a linearizable read. */
  currentRevision(): Promise<number>;
  /** Returns a store for one request. It stops writing once `work` is aborted, and records each etcd call in `trace`. */
  forRequest(work: RequestWork, trace?: Trace): ObjectStore;
}

interface Decoded {
  readonly object: KubeObject;
  json(): string | undefined;
}
type Decode = (kind: Kind, kv: etcd.KeyValue) => Version;
type Observe = (operation: string, ms: number, hasFailed: boolean) => void;
/** Returns the TTL in seconds after the last write, or undefined if the kind doesn't expire. */
type TimeToLive = (kind: Kind) => number | undefined;

const unchanged = (key: string, modRevision: number): etcd.Compare => ({ key, target: 'MOD', result: 'EQUAL', modRevision });

class EtcdObjectStore implements ObjectStore {
  private last: Decoded | undefined;

  constructor(
    private readonly etcd: Etcd,
    private readonly clock: Clock,
    private readonly observe: Observe,
    private readonly timeToLive: TimeToLive,
    private readonly decode: Decode,
    private readonly leaseFor: LeaseFor = createSharedLeases(etcd, clock),
    /**
     * The tail of each namespace's queue of writes that also update a quota. They run one at a time, because concurrent writes would
     * conflict on the same quota.
     */
    private readonly linkedQueues = new Map<string, Promise<unknown>>(),
    private readonly work?: RequestWork,
    private readonly trace?: Trace,
  ) {}

  forRequest(work: RequestWork, trace?: Trace): ObjectStore {
    return new EtcdObjectStore(
      this.etcd,
      this.clock,
      this.observe,
      this.timeToLive,
      this.decode,
      this.leaseFor,
      this.linkedQueues,
      work,
      trace,
    );
  }

  jsonOf(object: KubeObject): string | undefined {
    const { last } = this;
    return last?.object === object ? last.json() : undefined;
  }

  /** Throws if the request was aborted, like a canceled Go context. */
  private throwIfAborted(): void {
    if (this.work?.aborted) throw storageError(new Error('context canceled'));
  }

  private write(request: etcd.TxnRequest, options: EtcdCall | undefined): Promise<etcd.TxnResponse> {
    return this.etcd.txn(request, this.work ? { traceparent: options?.traceparent, signal: this.work.signal } : options);
  }

  private async call<T>(operation: string, send: (options?: EtcdCall) => Promise<T>, key = ''): Promise<T> {
    const startedMs = this.clock.monotonicMs();
    const span = this.trace?.(`etcd ${operation}`);
    let hasFailed = false;
    try {
      const options = span?.traceparent ? span : undefined;
      const name = STEP_NAMES[operation];
      if (!this.work?.steps || !name || !key) return await send(options);
      return await this.work.step(
        name,
        () => (operation !== 'delete' ? `key:${key.replace(/^\/registry/, '')}` : ''),
        () => send(options),
      );
    } catch (error) {
      hasFailed = true;
      throw storageError(error);
    } finally {
      span?.end();
      this.observe(operation, this.clock.monotonicMs() - startedMs, hasFailed);
    }
  }

  async get(kind: Kind, key: string): Promise<Stored | undefined> {
    const { kvs } = await this.call('get', (options) => this.etcd.range({ key }, options), key);
    this.work?.readFromEtcd(kvs);
    const found = kvs[0];
    if (!found) return undefined;
    const { modRevision } = found;
    this.last = this.decode(kind, found);
    const { object } = this.last;
    return { key, object, modRevision, isOutdated: this.etcd.isOutdated?.(found) === true };
  }

  async list(kind: Kind, start: string, end: string, options: { limit?: number; revision?: number }): Promise<StoredPage> {
    const { limit = 0, revision = 0 } = options;
    const answer = await this.call('list', (options) => this.etcd.range({ key: start, rangeEnd: end, limit, revision }, options), start);
    this.work?.readFromEtcd(answer.kvs);
    const items = answer.kvs.map((kv) => this.decode(kind, kv));
    return { items, revision: answer.header.revision, more: answer.more, count: answer.count };
  }

  create(kind: Kind, key: string, object: KubeObject, linked?: PrepareLinked): Promise<KubeObject | undefined> {
    return linked ? this.putLinked(kind, key, object, 0, linked) : this.putGuarded(kind, key, object, 0);
  }

  /** Writes an object together with its linked writes. Returns undefined if the object's own key has changed. */
  private async putLinked(
    kind: Kind,
    key: string,
    object: KubeObject,
    modRevision: number,
    prepare: PrepareLinked,
  ): Promise<KubeObject | undefined> {
    const put = async (): Promise<KubeObject | undefined> => {
      for (let attempt = 0; attempt < GUARDED_TRIES_MAX; attempt++) {
        this.throwIfAborted();
        const stored = await this.putGuarded(kind, key, object, modRevision, await prepare());
        if (stored || ((await this.get(kind, key))?.modRevision ?? 0) !== modRevision) return stored;
      }
      throw storageError(new Error('etcdserver: too many concurrent writers of one key'));
    };
    const { namespace = '' } = object.metadata;
    const result = this.linkedQueues.get(namespace)?.then(put, put) ?? put();
    this.linkedQueues.set(namespace, result);
    try {
      return await result;
    } finally {
      if (this.linkedQueues.get(namespace) === result) this.linkedQueues.delete(namespace);
    }
  }

  /**
   * Writes an object if its key is still at `modRevision`, and returns undefined otherwise. A kind with a TTL gets a lease on every write,
   * because a put without one would make the key permanent.
   */
  private async putGuarded(
    kind: Kind,
    key: string,
    object: KubeObject,
    modRevision: number,
    linked: readonly LinkedWrite[] = [],
  ): Promise<KubeObject | undefined> {
    const value = encodeStored(kind, object);
    this.work?.wrote(value.length);
    const ttlSeconds = this.timeToLive(kind);
    const lease = ttlSeconds === undefined ? undefined : await this.call('grantLease', () => this.leaseFor(ttlSeconds));
    this.throwIfAborted();
    const answer = await this.call(
      modRevision === 0 ? 'create' : 'update',
      (options) =>
        this.write(
          {
            compare: [unchanged(key, modRevision), ...linked.map((write) => unchanged(write.key, write.modRevision))],
            success: [
              { put: lease ? { key, value, lease } : { key, value } },
              ...linked.map((write) => ({ put: { key: write.key, value: encodeStored(write.kind, write.object) } })),
            ],
            failure: [],
          },
          options,
        ),
      key,
    );
    if (!answer.succeeded) return undefined;
    const { revision } = answer.header;
    this.last = { object: withResourceVersion(object, String(revision)), json: () => splicedText(kind, value, revision) };
    if (this.work && modRevision === 0) this.work.stored = { kind, object: this.last.object, old: undefined, isRemoved: false };
    return this.last.object;
  }

  private async removeGuarded(key: string, modRevision: number, object: KubeObject): Promise<KubeObject | undefined> {
    this.throwIfAborted();
    const answer = await this.call(
      'delete',
      (options) => this.write({ compare: [unchanged(key, modRevision)], success: [{ deleteRange: { key } }], failure: [] }, options),
      key,
    );
    return answer.succeeded ? withResourceVersion(object, String(answer.header.revision)) : undefined;
  }

  /** Carries out an update decision. Returns undefined if the caller has to retry, because of a conflict or a possibly stale read. */
  private async act(
    kind: Kind,
    key: string,
    decision: UpdateDecision,
    current: Stored | undefined,
    mayBeStale: boolean,
  ): Promise<KubeObject | undefined> {
    if ('put' in decision && decision.linked) return this.putLinked(kind, key, decision.put, current?.modRevision ?? 0, decision.linked);
    if ('put' in decision) return this.putGuarded(kind, key, decision.put, current?.modRevision ?? 0);
    if (!current) throw new Error('cannot keep or delete an object that does not exist');
    if ('remove' in decision) return this.removeGuarded(key, current.modRevision, current.object);
    if (mayBeStale) return undefined;
    return current.isOutdated ? this.putGuarded(kind, key, current.object, current.modRevision) : current.object;
  }

  async update(
    kind: Kind,
    key: string,
    decide: (current: Stored | undefined) => Promise<UpdateDecision>,
    options: { cached?: Stored } = {},
  ): Promise<KubeObject> {
    let current = options.cached ?? (await this.get(kind, key));
    let mayBeStale = options.cached !== undefined;
    for (let attempt = 0; attempt < GUARDED_TRIES_MAX; attempt++) {
      let decision: UpdateDecision | undefined;
      try {
        decision = await decide(current);
      } catch (error) {
        // The error may be due to a stale cached object, so retry with a fresh read first.
        if (!mayBeStale) throw error;
      }
      // A write that throws may still have been committed. It isn't retried, because that could undo later writes.
      const done = decision && (await this.act(kind, key, decision, current, mayBeStale));
      if (this.work && decision && done && done !== current?.object)
        this.work.stored = { kind, object: done, old: current?.object, isRemoved: 'remove' in decision };
      if (done) return done;
      mayBeStale = false;
      current = await this.get(kind, key);
    }
    throw storageError(new Error('etcdserver: too many concurrent writers of one key'));
  }

  async currentRevision(): Promise<number> {
    const answer = await this.call('get', () => this.etcd.range({ key: 'compact_rev_key', limit: 1, keysOnly: true }));
    this.work?.readFromEtcd(answer.kvs);
    return answer.header.revision;
  }
}

/** Creates the store. `observe` is called with the duration of each etcd call. */
export function createObjectStore(etcd: Etcd, clock: Clock, observe: Observe, timeToLive: TimeToLive, decode: Decode): ObjectStore {
  return new EtcdObjectStore(etcd, clock, observe, timeToLive, decode);
}
