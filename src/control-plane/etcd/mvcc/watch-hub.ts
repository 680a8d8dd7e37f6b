/**
 * Delivers changes to watchers, like etcd's watchable store. A synced watcher receives new events in a bounded queue. A watcher that starts
 * in the past or overflows its queue is unsynced, and catches up from the revision log, so no event is lost and memory stays bounded.
 * Watchers are indexed by key, `…/` prefix and range.
 */
import { keyRange, rangeHas, type KeyRange } from './key-range.ts';
import type { Store } from './store.ts';
import type { StoreEvent } from './version.ts';

/** The most revisions that are queued for a watcher. Beyond that, it becomes unsynced and has to catch up from the revision log. */
export const WATCHER_QUEUE_MAX = 1_024;
/** The target batch size. A single revision is never split. */
const WATCH_BATCH_EVENTS = 1_000;
/** The most revisions scanned in one catch-up step. */
const SCAN_REVISIONS_MAX = 20_000;

export interface WatchSpec {
  readonly key: string;
  readonly rangeEnd?: string | undefined;
  /** The first revision to deliver. With 0, the watch starts after the current revision. */
  readonly startRevision: number;
  readonly noPut: boolean;
  readonly noDelete: boolean;
}

/** The events of one or more complete revisions, in order, or a report that the watcher's next revision has been compacted. */
export type WatchBatch =
  | { readonly kind: 'events'; readonly revision: number; readonly events: readonly StoreEvent[] }
  | { readonly kind: 'compacted'; readonly compactRevision: number };

interface QueuedRevision {
  readonly revision: number;
  readonly events: readonly StoreEvent[];
}

export interface Watcher {
  /** Whether the watcher has caught up and receives live events. */
  readonly isSynced: boolean;
  /** Whether `take` might return a batch. */
  readonly hasMore: boolean;
}

class HubWatcher implements Watcher {
  readonly range: KeyRange;
  readonly queue: QueuedRevision[] = [];
  isSynced = false;
  /** The lowest revision that the watcher wants. An unsynced watcher reads the log from here. */
  nextRevision: number;

  constructor(
    readonly spec: WatchSpec,
    now: number,
    readonly notify: () => void,
  ) {
    this.range = keyRange(spec.key, spec.rangeEnd);
    this.nextRevision = spec.startRevision > 0 ? spec.startRevision : now + 1;
  }

  get hasMore(): boolean {
    return this.queue.length > 0 || !this.isSynced;
  }

  wants(event: StoreEvent): boolean {
    return !(event.type === 'PUT' ? this.spec.noPut : this.spec.noDelete);
  }
}

/** Returns the exclusive upper bound of the keys under a prefix that ends in '/'. For example, `/pods/` gives `/pods0`. */
const slashPrefixEnd = (prefix: string): string => `${prefix.slice(0, -1)}0`;

export class WatchHub {
  #store: Store;
  /** The latest revision published to synced watchers. */
  #revision: number;
  readonly #all = new Set<HubWatcher>();
  readonly #byKey = new Map<string, Set<HubWatcher>>();
  readonly #byPrefix = new Map<string, Set<HubWatcher>>();
  readonly #byRange = new Map<string, Set<HubWatcher>>();

  constructor(store: Store) {
    this.#store = store;
    this.#revision = store.revision;
  }

  get size(): number {
    return this.#all.size;
  }
  /** The first key of each watcher's range. */
  get keys(): string[] {
    return [...this.#all].map(({ spec }) => spec.key);
  }
  get slowCount(): number {
    let count = 0;
    for (const watcher of this.#all) if (!watcher.isSynced) count++;
    return count;
  }

  /** Adds a watcher. `notify` is called when it has new events, which the caller fetches with `take`. */
  add(spec: WatchSpec, notify: () => void): Watcher {
    const watcher = new HubWatcher(spec, this.#store.revision, notify);
    this.#all.add(watcher);
    if (watcher.nextRevision > this.#store.revision) this.#sync(watcher);
    return watcher;
  }

  remove(watcher: Watcher): void {
    const own = watcher as HubWatcher;
    this.#all.delete(own);
    this.#unsync(own);
  }

  #group(watcher: HubWatcher): readonly [Map<string, Set<HubWatcher>>, string] {
    const { from, end, isSingle } = watcher.range;
    if (isSingle) return [this.#byKey, from];
    if (from.endsWith('/') && end === slashPrefixEnd(from)) return [this.#byPrefix, from];
    return [this.#byRange, `${from}\u0000${end ?? ''}`];
  }

  #sync(watcher: HubWatcher): void {
    const [groups, name] = this.#group(watcher);
    const group = groups.get(name);
    if (group) group.add(watcher);
    else groups.set(name, new Set([watcher]));
    watcher.isSynced = true;
  }

  #unsync(watcher: HubWatcher): void {
    const [groups, name] = this.#group(watcher);
    const group = groups.get(name);
    group?.delete(watcher);
    if (group?.size === 0) groups.delete(name);
    watcher.isSynced = false;
  }

  /** Queues a new revision's events for the synced watchers. */
  publish(revision: number, events: readonly StoreEvent[]): void {
    this.#revision = revision;
    if (this.#all.size === 0) return;
    const notices = new Map<HubWatcher, StoreEvent[]>();
    for (const event of events) this.#collect(event, notices);
    for (const [watcher, wanted] of notices) {
      if (revision < watcher.nextRevision) continue;
      if (watcher.queue.length >= WATCHER_QUEUE_MAX) {
        // The watcher drains its queue first, then continues from the log.
        this.#unsync(watcher);
        watcher.nextRevision = revision;
      } else {
        watcher.queue.push({ revision, events: wanted });
      }
      watcher.notify();
    }
  }

  #collect(event: StoreEvent, notices: Map<HubWatcher, StoreEvent[]>): void {
    const { key } = event.kv;
    const collect = (group: Iterable<HubWatcher> | undefined): void => {
      for (const watcher of group ?? []) {
        if (!watcher.wants(event)) continue;
        const wanted = notices.get(watcher);
        if (wanted) wanted.push(event);
        else notices.set(watcher, [event]);
      }
    };
    collect(this.#byKey.get(key));
    if (this.#byPrefix.size > 0) {
      for (let at = key.indexOf('/'); at >= 0; at = key.indexOf('/', at + 1)) collect(this.#byPrefix.get(key.slice(0, at + 1)));
    }
    for (const group of this.#byRange.values()) {
      const [first] = group;
      if (first && rangeHas(first.range, key)) collect(group);
    }
  }

  /** Switches to a store restored from a snapshot. All watchers catch up from its log. */
  restore(store: Store): void {
    for (const watcher of this.#all) {
      if (watcher.isSynced) {
        this.#unsync(watcher);
        watcher.nextRevision = Math.max(watcher.nextRevision, this.#revision + 1);
      }
    }
    this.#store = store;
    this.#revision = store.revision;
    for (const watcher of this.#all) watcher.notify();
  }

  /** Returns the next batch, if there is one yet. Call it again while `hasMore` is true. */
  take(watcher: Watcher): WatchBatch | undefined {
    const own = watcher as HubWatcher;
    if (own.queue.length > 0) return takeQueued(own.queue);
    if (own.isSynced || !this.#all.has(own)) return undefined;
    return this.#catchUp(own);
  }

  #catchUp(watcher: HubWatcher): WatchBatch | undefined {
    const store = this.#store;
    if (watcher.nextRevision < store.compactRevision) return { kind: 'compacted', compactRevision: store.compactRevision };
    const events: StoreEvent[] = [];
    let revision = 0;
    for (let scanned = 0; scanned <= SCAN_REVISIONS_MAX && events.length < WATCH_BATCH_EVENTS; scanned++) {
      if (watcher.nextRevision > store.revision) break;
      const next = store.log.from(watcher.nextRevision) ?? [];
      watcher.nextRevision = next[0]?.kv.modRevision ?? store.revision;
      for (const event of next) {
        if (!rangeHas(watcher.range, event.kv.key) || !watcher.wants(event)) continue;
        events.push(event);
        revision = watcher.nextRevision;
      }
      watcher.nextRevision++;
    }
    if (watcher.nextRevision > store.revision) this.#sync(watcher);
    return events.length > 0 ? { kind: 'events', revision, events } : undefined;
  }
}

/** Takes whole revisions from the queue until the batch is full. */
function takeQueued(queue: QueuedRevision[]): WatchBatch {
  let count = 0;
  let taken = 0;
  while (taken < queue.length && (taken === 0 || count + queue[taken]!.events.length <= WATCH_BATCH_EVENTS))
    count += queue[taken++]!.events.length;
  const notices = queue.splice(0, taken);
  const events = notices.length === 1 ? notices[0]!.events : notices.flatMap((notice) => notice.events);
  return { kind: 'events', revision: notices.at(-1)!.revision, events };
}
