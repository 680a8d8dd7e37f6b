/**
 * The watch cache for one kind (apiserver storage/cacher). A single etcd watch feeds a snapshot, a ring of recent changes and all watchers.
 * Watches and lists with resourceVersion=0 keep working while etcd is unreachable. But if etcd answers for 30 seconds that it has no
 * leader, the cache ends its watchers and refuses clients until it has listed again. The server itself keeps reading the old objects, as a
 * real one reads its informers. If the etcd watch's revision is compacted, the cache also relists and ends its watchers.
 *
 * Nothing tells the cache that etcd was restored from a snapshot. Its watch waits for etcd to reach the old revision again, so it keeps
 * the lost objects, and never sees the changes up to that revision.
 */
import { storagePrefixOf, type Kind } from '#api';
import type { etcd } from '#contracts';
import { isEtcdError } from '#etcd/errors';
import { NO_CHECKPOINT, type Checkpoint, type Clock, type Stop } from '#host';
import { resourceVersionTooLarge, tooManyRequests } from '#apimachinery';
import type { Release } from '#releases';
import { errorMessage } from '#stdlib';
import type { ServerCosts } from '../costs/server-costs.ts';
import { UnreadableValueError } from '../store/errors.ts';
import { prefixEnd, type Etcd, type EtcdWatch } from '../store/etcd.ts';
import { createRing, type Ring } from './ring.ts';
import { createSnapshot, type Snapshot } from './snapshot.ts';
import { isSeldomRead, StoredVersion, type Change, type StoredValue, type Version } from './version.ts';
import { createWatcherIndex, type Watcher, type WatcherIndex, type WatchScope } from './watchers.ts';

/** How long a read waits for the cache to reach a revision, as in the real cacher. */
const FRESHNESS_TIMEOUT_MS = 3_000;
const RETRY_MS = 1_000;
/** How long the cache retries a watch that etcd refuses for lack of a leader, and the pause after which that time starts over. */
const NO_LEADER_LIMIT_MS = 30_000;
const NO_LEADER_RESET_MS = 60_000;
/** While the cache reinitializes, Retry-After grows exponentially at this rate per second, up to the limit. */
const RETRY_AFTER_GROWTH = 0.06;
const RETRY_AFTER_SECONDS_MAX = 30;
const INITIALIZING = 'storage is (re)initializing';
/** How long a cache that resumes from a lab snapshot waits for etcd before it serves the objects saved in its checkpoint. */
const RESUME_WAIT_MS = 500;

export type CacheLog = (level: 'warning' | 'error', message: string, source: string) => void;

export interface WatchCache {
  readonly kind: Kind;
  /** Starts filling the cache, and resolves once it has been filled for the first time. */
  start(): Promise<void>;
  readonly isSynced: boolean;
  /** Set while the cache has given up on its contents. It's the 429 for a client that needs them. */
  readonly refusal: Error | undefined;
  /** The cache has seen all changes up to this revision. */
  readonly revision: number;
  /** Increments with every change, so derived indexes can detect that they're stale. */
  readonly generation: number;
  readonly size: number;
  /** The total size of the cached objects, as stored in etcd. */
  readonly bytes: number;
  get(key: string): StoredVersion | undefined;
  list(scope?: WatchScope): Version[];
  /**
   * Resolves once the cache has all changes up to `revision`. After three seconds it rejects with 504, or with 429 if the cache was never
   * filled. It rejects at once with `refusal`.
   */
  waitFor(revision: number): Promise<void>;
  /** Returns the changes after `revision`, or undefined if the cache no longer has all of them. */
  since(revision: number): Change[] | undefined;
  /** The oldest revision that a watch may start after. */
  readonly floor: number;
  addWatcher(watcher: Watcher): void;
  removeWatcher(watcher: Watcher): void;
  readonly watcherCount: number;
  stop(): void;
}

interface Waiter {
  readonly revision: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
  readonly stop: Stop;
}

/** Names a kind as Go's logs do: `deployments.apps` for the resource, and `*apps.Deployment` for the type. */
const resourceOf = ({ plural, group }: Kind): string => (group ? `${plural}.${group}` : plural);
const goTypeOf = ({ group, version, kind, ownSchema }: Kind): string =>
  ownSchema ? `${group}/${version}, Kind=${kind}` : `*${group.split('.')[0] || 'core'}.${kind}`;

interface Saved {
  readonly revision: number;
  readonly values: ReadonlyMap<string, StoredValue>;
}

const hasSameVersions = ({ values }: Saved, kvs: readonly etcd.KeyValue[]): boolean =>
  values.size === kvs.length && kvs.every(({ key, modRevision }) => values.get(key)?.modRevision === modRevision);

class Cache implements WatchCache {
  private readonly snapshot: Snapshot;
  private readonly watchers: WatcherIndex = createWatcherIndex();
  private ring: Ring = createRing(0);
  private waiters: Waiter[] = [];
  private watch: EtcdWatch | undefined;
  private started: Promise<void> | undefined;
  private stopped = false;
  private retry: Stop = () => undefined;
  /** The contents from a checkpoint, kept until the cache is filled. */
  private saved: Saved | undefined;
  /** The same contents, kept until they have been compared with etcd's. */
  private unverified: Saved | undefined;
  /** When etcd first and last said that it has no leader. */
  private noLeader = { firstMs: -Infinity, lastMs: -Infinity };
  /** When the cache gave up on its contents, and why it hasn't listed again. */
  private reinitializing: { readonly sinceMs: number; problem?: string } | undefined;
  isSynced = false;
  revision = 0;
  generation = 0;

  constructor(
    readonly kind: Kind,
    private readonly etcd: Etcd,
    private readonly clock: Clock,
    private readonly release: Release,
    costs: ServerCosts,
    private readonly log: CacheLog,
    checkpoint: Checkpoint,
  ) {
    this.snapshot = createSnapshot(costs);
    // Events aren't checkpointed, because they're numerous and the server doesn't depend on them. Their cache resumes empty, at revision 0.
    const isKept = kind.kind !== 'Event';
    const revision = checkpoint.keep('revision', (): number | undefined => (this.isSynced ? this.revision : this.saved?.revision));
    const values = checkpoint.keepEach<unknown>('values', () => this.saved?.values ?? (isKept ? this.snapshot.entries() : []));
    this.saved = revision === undefined ? undefined : { revision: isKept ? revision : 0, values: values as Saved['values'] };
    if (isKept) this.unverified = this.saved;
  }

  start(): Promise<void> {
    this.started ??= new Promise((resolve) => {
      void this.relist(resolve);
      if (this.saved) this.clock.after(RESUME_WAIT_MS, () => this.useSaved(resolve));
    });
    return this.started;
  }

  private useSaved(synced: () => void): void {
    if (!this.saved || this.stopped) return;
    this.replace([...this.saved.values.values()], this.saved.revision);
    synced();
  }

  private async relist(synced: () => void): Promise<void> {
    const prefix = storagePrefixOf(this.kind);
    try {
      const answer = await this.etcd.range({ key: prefix, rangeEnd: prefixEnd(prefix) });
      const { unverified } = this;
      const isStale = unverified && !hasSameVersions(unverified, answer.kvs) && (await this.missedRestore(unverified));
      this.unverified = undefined;
      if (this.stopped) return;
      if (isStale) this.useSaved(synced);
      else this.replace(answer.kvs, answer.header.revision);
      synced();
      this.follow(synced);
    } catch (error) {
      // A resumed etcd elects its leader again. Without the pause, the cluster's first requests don't wait for the next attempt.
      if (this.saved && isEtcdError(error, 'leaderChanged')) return this.relist(synced);
      if (error instanceof UnreadableValueError) this.reinitializing ??= { sinceMs: this.clock.monotonicMs() };
      if (this.reinitializing) this.noteFailedList(this.reinitializing, error);
      // A cache that has resumed from a lab snapshot has no watch yet, so only its list can show that the quorum is lost.
      else if (this.isSynced && isEtcdError(error, 'timeout') && this.outlastsNoLeader()) return this.reinitialize(synced);
      this.retryLater(() => void this.relist(synced));
    }
  }

  /** Whether etcd's history never had these contents. Such a cache stays stale, because resuming a lab snapshot must not cure it. */
  private async missedRestore(saved: Saved): Promise<boolean> {
    const prefix = storagePrefixOf(this.kind);
    try {
      const { kvs } = await this.etcd.range({ key: prefix, rangeEnd: prefixEnd(prefix), revision: saved.revision, keysOnly: true });
      return !hasSameVersions(saved, kvs);
    } catch (error) {
      if (!isEtcdError(error, 'futureRevision', 'compacted')) throw error;
      return isEtcdError(error, 'futureRevision');
    }
  }

  private noteFailedList(state: { problem?: string }, error: unknown): void {
    const problem = `failed to list ${goTypeOf(this.kind)}: ${errorMessage(error)}`;
    // A real list waits while etcd is away, so only an unreadable value is logged at each attempt.
    if (problem === state.problem && !(error instanceof UnreadableValueError)) return;
    state.problem = problem;
    this.log('error', `cacher (${resourceOf(this.kind)}): unexpected ListAndWatch error: ${problem}; reinitializing...`, 'cacher.go:480');
  }

  /** Records that etcd has no leader, and returns whether that has lasted too long. Only the first time is logged. */
  private outlastsNoLeader(): boolean {
    const nowMs = this.clock.monotonicMs();
    if (nowMs - this.noLeader.lastMs >= NO_LEADER_RESET_MS) {
      this.noLeader.firstMs = nowMs;
      this.log('error', 'watch chan error: etcdserver: no leader', 'watcher.go:342');
    }
    this.noLeader.lastMs = nowMs;
    return nowMs - this.noLeader.firstMs > NO_LEADER_LIMIT_MS;
  }

  private reinitialize(synced: () => void): void {
    this.unverified = undefined;
    this.reinitializing = { sinceMs: this.clock.monotonicMs() };
    this.noLeader.lastMs = -Infinity;
    this.retryLater(() => {
      if (this.watchers.size > 0) this.log('warning', `Terminating all watchers from cacher ${resourceOf(this.kind)}`, 'cacher.go:183');
      this.watchers.endAll();
      void this.relist(synced);
    });
  }

  get refusal(): Error | undefined {
    if (!this.reinitializing) return undefined;
    const { sinceMs, problem } = this.reinitializing;
    const seconds = Math.exp((RETRY_AFTER_GROWTH * (this.clock.monotonicMs() - sinceMs)) / 1000);
    return tooManyRequests(problem ? `${INITIALIZING}: ${problem}` : INITIALIZING, Math.floor(Math.min(seconds, RETRY_AFTER_SECONDS_MAX)));
  }

  private retryLater(act: () => void): void {
    if (!this.stopped) this.retry = this.clock.after(RETRY_MS, act);
  }

  private versionOf(kv: StoredValue): StoredVersion {
    return new StoredVersion(this.kind, kv, this.watchers.isByNodeOnly && isSeldomRead(this.kind), this.release);
  }

  private replace(values: readonly StoredValue[], revision: number): void {
    this.saved = undefined;
    this.reinitializing = undefined;
    const wasSynced = this.isSynced;
    this.snapshot.clear();
    for (const kv of values) this.snapshot.put(this.versionOf(kv));
    this.ring.reset(revision);
    this.revision = revision;
    this.isSynced = true;
    this.generation++;
    if (wasSynced) this.watchers.endAll();
    this.advanceTo(revision);
  }

  /** Watches etcd, starting after the cache's revision. It reconnects when the watch ends, and relists if that revision was compacted. */
  private follow(synced: () => void): void {
    const prefix = storagePrefixOf(this.kind);
    let isCompacted = false;
    this.watch = this.etcd.watch(
      { key: prefix, rangeEnd: prefixEnd(prefix), startRevision: this.revision + 1, progressNotify: true, prevKv: false },
      {
        onResponse: (response) => {
          if (response.canceled) isCompacted ||= (response.compactRevision ?? 0) > 0;
          else if (!response.created || response.events.length > 0) this.applyResponse(response);
        },
        onEnd: (error) => {
          this.watch = undefined;
          if (isEtcdError(error, 'noLeader') && this.outlastsNoLeader()) return this.reinitialize(synced);
          // Watching on would only meet the unreadable value again, even after it has been deleted.
          const needsList = isCompacted || error instanceof UnreadableValueError;
          this.retryLater(() => (needsList ? void this.relist(synced) : this.follow(synced)));
        },
      },
    );
  }

  private applyResponse(response: etcd.WatchResponse): void {
    for (const event of response.events) this.apply(event);
    const last = response.events.at(-1)?.kv.modRevision ?? response.header.revision;
    // Don't advance the cache's revision for a fragment, because more events of the same revision may follow.
    if (response.fragment) return;
    this.advanceTo(response.events.length > 0 ? last : response.header.revision);
  }

  private apply(event: etcd.WatchEvent): void {
    const { kv } = event;
    const after = event.type === 'PUT' ? this.versionOf(kv) : undefined;
    const before = after ? this.snapshot.put(after) : this.snapshot.remove(kv.key);
    if (!before && !after) return;
    const change = { revision: kv.modRevision, before, after };
    this.generation++;
    this.ring.add(change);
    this.watchers.dispatch(change);
    before?.shrink();
    // Save memory on Events, which are numerous and rarely updated.
    if (this.kind.kind === 'Event') after?.shrink();
  }

  private advanceTo(revision: number): void {
    if (revision > this.revision) this.revision = revision;
    if (this.waiters.length === 0) return;
    const waiting = this.waiters;
    this.waiters = waiting.filter((waiter) => waiter.revision > this.revision);
    for (const waiter of waiting) {
      if (waiter.revision > this.revision) continue;
      waiter.stop();
      waiter.resolve();
    }
  }

  waitFor(revision: number): Promise<void> {
    const { refusal } = this;
    if (refusal) return Promise.reject(refusal);
    if (this.isSynced && this.revision >= revision) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const stop = this.clock.after(FRESHNESS_TIMEOUT_MS, () => {
        this.waiters = this.waiters.filter((each) => each !== waiter);
        reject(this.isSynced ? resourceVersionTooLarge(String(revision), String(this.revision)) : tooManyRequests(INITIALIZING, 1));
      });
      const waiter: Waiter = { revision, resolve, reject, stop };
      this.waiters.push(waiter);
      this.watch?.requestProgress();
    });
  }

  get(key: string): StoredVersion | undefined {
    return this.snapshot.get(key);
  }
  get size(): number {
    return this.snapshot.size;
  }
  get bytes(): number {
    return this.snapshot.bytes;
  }
  list(scope: WatchScope = {}): Version[] {
    return this.snapshot.list(scope);
  }
  since(revision: number): Change[] | undefined {
    return this.ring.since(revision);
  }
  get floor(): number {
    return this.ring.floor;
  }
  addWatcher(watcher: Watcher): void {
    this.watchers.add(watcher);
  }
  removeWatcher(watcher: Watcher): void {
    this.watchers.remove(watcher);
  }
  get watcherCount(): number {
    return this.watchers.size;
  }
  stop(): void {
    this.stopped = true;
    this.retry();
    this.watch?.cancel();
    this.watchers.endAll();
  }
}

/** A watch cache of a kind; it does nothing until started. */
export function createWatchCache(
  kind: Kind,
  etcd: Etcd,
  clock: Clock,
  release: Release,
  costs: ServerCosts,
  log: CacheLog,
  checkpoint: Checkpoint = NO_CHECKPOINT,
): WatchCache {
  return new Cache(kind, etcd, clock, release, costs, log, checkpoint.within(`${kind.group}/${kind.version}/${kind.plural}`));
}
