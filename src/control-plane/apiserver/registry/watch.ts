/**
 * Serves WATCH requests as a stream of JSON lines from the watch cache. All watchers share the cache's JSON strings. An object that starts
 * or stops matching a watcher's selector is reported as ADDED or DELETED.
 */
import { apiVersionOf, type Kind } from '#api';
import { expired, formatJson, type KubeObject, statusOf, type WatchEventType } from '#apimachinery';
import type { HttpAnswer, Stop } from '#host';
import type { Core, Exchange } from '../core.ts';
import type { WatchCache } from '../watch-cache/cache.ts';
import { eventLine, deletedObjectOf, type Change } from '../watch-cache/version.ts';
import { WATCHER_BACKLOG_MAX, type Watcher } from '../watch-cache/watchers.ts';
import { listOptionsOf, type ListOptions } from './list-options.ts';
import { selectionOf, type Selection } from './selection.ts';
import { unstoredMetadata } from '../unstored-metadata.ts';

/** How often a watcher that asked for bookmarks gets one. */
const BOOKMARK_PERIOD_MS = 60_000;
/** The last bookmark comes this long before the server ends the watch. */
const LAST_BOOKMARK_MS = 2_000;

/** Renders one watch event as a Table or as metadata only. */
export type EventRenderer = (type: WatchEventType, object: Readonly<KubeObject>, isFirst: boolean) => string;

/** Derives the event type from whether the object matched before and after, so that a watch agrees with its list. */
function eventTypeFor(change: Change, selection: Selection): WatchEventType | undefined {
  const was = change.before !== undefined && selection.matches(change.before.trimmed);
  const is = change.after !== undefined && selection.matches(change.after.trimmed);
  if (is) return was ? 'MODIFIED' : 'ADDED';
  return was ? 'DELETED' : undefined;
}

/** One client's watch, with a queue of JSON event lines between the cache and the connection. */
class WatchStream implements Watcher {
  readonly scope;
  private lines: string[] = [];
  private wake: (() => void) | undefined;
  private ended = false;
  private isFirst = true;
  /** The latest processed revision, for bookmarks. */
  private lastRevision: number;
  /** The limit on queued lines. It only applies after the initial replay. */
  private backlogMax = Infinity;
  private stops: Stop[] = [];

  constructor(
    private readonly core: Core,
    private readonly cache: WatchCache,
    private readonly kind: Kind,
    private readonly selection: Selection,
    private readonly render: EventRenderer | undefined,
    /**
     * The revision that the watch started from. Changes up to it are skipped. Skipping up to `lastRevision` would lose events, because
     * several changes can share a revision, as when keys expire with the same lease.
     */
    private readonly from: number,
  ) {
    this.scope = selection.scope;
    this.lastRevision = from;
  }

  onChange(change: Change): void {
    if (this.ended || change.revision <= this.from) return;
    this.onProgress(change.revision);
    const type = eventTypeFor(change, this.selection);
    if (type) this.push(this.lineOf(type, change));
  }

  private lineOf(type: WatchEventType, change: Change): string {
    if (!this.render) return eventLine(type, change);
    const line = this.render(type, type === 'DELETED' ? deletedObjectOf(change) : change.after!.object, this.isFirst);
    this.isFirst = false;
    return line;
  }

  /** Sends an existing object as ADDED. It doesn't update `lastRevision`, because initial objects aren't in revision order. */
  onInitial(change: Change): void {
    if (change.after && this.selection.matches(change.after.trimmed)) this.push(this.lineOf('ADDED', change));
  }

  onProgress(revision: number): void {
    if (revision > this.lastRevision) this.lastRevision = revision;
  }

  onEnd(): void {
    this.end();
  }

  push(line: string): void {
    this.lines.push(line);
    // A slow watcher is disconnected instead of silently missing events.
    if (this.lines.length > this.backlogMax) this.end();
    this.signal();
  }

  private signal(): void {
    const wake = this.wake;
    this.wake = undefined;
    wake?.();
  }

  end(): void {
    if (this.ended) return;
    this.ended = true;
    for (const stop of this.stops) stop();
    this.cache.removeWatcher(this);
    this.core.costs.watching(-1);
    this.core.serverMetrics.watchEnded(this.kind);
    this.signal();
  }

  bookmark(annotations?: Record<string, string>): void {
    // Use the cache's revision if it's newer: `lastRevision` only advances with changes in this watcher's scope.
    const revision = Math.max(this.lastRevision, this.cache.revision);
    const object = {
      kind: this.kind.kind,
      apiVersion: apiVersionOf(this.kind),
      metadata: { resourceVersion: String(revision), ...unstoredMetadata(this.core), annotations },
    };
    if (this.render) this.push(this.render('BOOKMARK', object as unknown as KubeObject, this.isFirst));
    else this.push(`{"type":"BOOKMARK","object":${formatJson(object)}}\n`);
  }

  /** Called after the initial replay. It limits the backlog, and starts the timeout and bookmark timers. */
  arm(timeoutMs: number, bookmarks: boolean): void {
    const { clock, work } = this.core;
    work?.replayed(
      this.lines.length,
      this.lines.reduce((bytes, line) => bytes + line.length, 0),
    );
    this.backlogMax = this.lines.length + WATCHER_BACKLOG_MAX;
    this.stops.push(clock.after(timeoutMs, () => this.end()));
    if (!bookmarks) return;
    this.stops.push(clock.every(BOOKMARK_PERIOD_MS, () => this.bookmark()));
    if (timeoutMs > LAST_BOOKMARK_MS) this.stops.push(clock.after(timeoutMs - LAST_BOOKMARK_MS, () => this.bookmark()));
  }

  async *chunks(): AsyncGenerator<string> {
    try {
      for (;;) {
        if (this.lines.length > 0) {
          const lines = this.lines;
          this.lines = [];
          const text = lines.length === 1 ? lines[0]! : lines.join('');
          const work = this.core.costs.sendEvents(lines.length, text.length);
          if (work) await work;
          yield text;
        } else if (this.ended) return;
        else await new Promise<void>((resolve) => (this.wake = resolve));
      }
    } finally {
      this.end();
    }
  }
}

const answer = (body: AsyncIterable<string> | string): HttpAnswer => ({
  status: 200,
  headers: [['content-type', 'application/json']],
  body,
});

function errorLine(error: unknown): string {
  return `{"type":"ERROR","object":${formatJson(statusOf(error))}}\n`;
}

/** Returns the initial events of a watch that has no resource version: an ADDED for each existing object. */
function initialChanges(core: Core, kind: Kind, selection: Selection): Change[] {
  const versions = core.caches.of(kind).list(selection.scope);
  return versions.map((version) => ({ revision: version.revision, before: undefined, after: version }));
}

function timeoutOf(core: Core, options: ListOptions): number {
  if (options.timeoutSeconds !== undefined && options.timeoutSeconds > 0) return options.timeoutSeconds * 1000;
  const least = core.config.minRequestTimeoutSeconds;
  return Math.floor(least * (1 + core.random.next()) * 1000);
}

/** Serves a watch. Throws StatusError for invalid options, but reports an expired resource version as an ERROR event. */
export async function watchObjects(core: Core, exchange: Exchange, kind: Kind, render?: EventRenderer): Promise<HttpAnswer> {
  const selection = selectionOf(kind, exchange.info);
  const options = listOptionsOf(exchange.info, true, core.config.release);
  const cache = core.caches.of(kind);
  const { refusal } = cache;
  if (refusal) throw refusal;
  const { resourceVersion, sendInitialEvents } = options;
  const isFromNow = sendInitialEvents || resourceVersion === '' || resourceVersion === '0';
  await cache.waitFor(resourceVersion === '' ? await core.store.currentRevision() : sendInitialEvents ? Number(resourceVersion) : 0);
  const { revisionFloor } = exchange;
  if (cache.revision < revisionFloor) await cache.waitFor(revisionFloor);
  const from = isFromNow ? cache.revision : Number(resourceVersion);
  const past = isFromNow && sendInitialEvents !== false ? initialChanges(core, kind, selection) : cache.since(from);
  if (!past || from < revisionFloor) {
    exchange.watchExpired?.();
    return answer(errorLine(expired(`too old resource version: ${resourceVersion} (${Math.max(cache.floor, revisionFloor)})`)));
  }
  const stream = new WatchStream(core, cache, kind, selection, render, isFromNow ? 0 : from);
  for (const change of past) {
    if (isFromNow) stream.onInitial(change);
    else stream.onChange(change);
  }
  if (isFromNow) stream.onProgress(from);
  if (sendInitialEvents && options.allowWatchBookmarks) stream.bookmark({ 'k8s.io/initial-events-end': 'true' });
  cache.addWatcher(stream);
  core.costs.watching(1);
  core.serverMetrics.watchBegan(kind);
  stream.arm(timeoutOf(core, options), options.allowWatchBookmarks);
  exchange.signal.addEventListener('abort', () => stream.end(), { once: true });
  if (exchange.signal.aborted) stream.end();
  return answer(stream.chunks());
}
