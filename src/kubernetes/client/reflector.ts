/**
 * Lists a collection and then watches it, like client-go's Reflector without WatchList. A watch that ends resumes from the last resource
 * version. If that version has expired (410), the reflector lists again.
 */
import { apiVersionOf } from '#api';
import { isExpired, isResourceVersionTooLarge, StatusError, type KubeObject } from '#apimachinery';
import type { Clock, Random, Telemetry } from '#host';
import { errorMessage } from '#stdlib';
import { backOff, type BackOff } from './back-off.ts';
import { RequestError } from './request-error.ts';
import type { Resource } from './resource.ts';
import type { ListOptions, RestClient } from './rest-client.ts';
import { signalTree } from './signals.ts';

/** Receives a reflector's lists and changes, in order. */
export interface ReflectorTarget<T extends KubeObject> {
  /** The whole collection, after a list. */
  replace(objects: readonly T[]): void;
  changed(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: T): void;
}

export interface ReflectorOptions<T extends KubeObject> {
  readonly client: RestClient;
  readonly resource: Resource<T>;
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly telemetry?: Telemetry;
  /** Set if the consumer doesn't read managedFields, so watch events can be parsed without them. */
  readonly trimsManagedFields?: boolean;
  /** Where the back-off stops growing, in place of 30 seconds. */
  readonly maxBackOffMs?: number;
}

const LIST_PAGE_SIZE = 500;
const MIN_WATCH_SECONDS = 300;
const BACK_OFF = { initialMs: 800, maxMs: 30_000, factor: 2, jitter: 1 } as const;
/** A watch that ends within this time without an event counts as a failure. */
const SHORT_WATCH_MS = 1000;

class Reflector<T extends KubeObject> {
  /**
   * The resource version for the next list. '0' accepts any cached state. '' requests the latest state, and is used after a version has
   * expired.
   */
  private listVersion = '0';
  /** The last resource version seen. Undefined means that a list is needed. */
  private lastVersion: string | undefined;
  /** Whether the server accepted the latest watch. */
  private hasOpened = false;
  private readonly delay: BackOff;
  private readonly selectors: Pick<ListOptions, 'namespace' | 'labelSelector' | 'fieldSelector'>;

  constructor(
    private readonly options: ReflectorOptions<T>,
    private readonly target: ReflectorTarget<T>,
  ) {
    const { namespace, labelSelector, fieldSelector } = options;
    this.delay = backOff({ ...BACK_OFF, maxMs: options.maxBackOffMs ?? BACK_OFF.maxMs }, options.random);
    this.selectors = {
      ...(namespace && { namespace }),
      ...(labelSelector && { labelSelector }),
      ...(fieldSelector && { fieldSelector }),
    };
  }

  private async list(signal: AbortSignal): Promise<void> {
    const { client, resource } = this.options;
    const objects: T[] = [];
    // Set a page limit only when listing the latest state. With both a limit and a resource version, the server returns exactly that
    // version, so the list would never get newer.
    const first = this.listVersion === '' ? { limit: LIST_PAGE_SIZE } : {};
    let page = await client.list(resource, { ...this.selectors, resourceVersion: this.listVersion, ...first, signal });
    objects.push(...page.items);
    while (page.metadata.continue) {
      page = await client.list(resource, { ...this.selectors, limit: LIST_PAGE_SIZE, continue: page.metadata.continue, signal });
      objects.push(...page.items);
    }
    // Fill in apiVersion and kind, which a real server omits from a list's items.
    for (const object of objects) {
      object.apiVersion ??= apiVersionOf(resource);
      object.kind ??= resource.kind;
    }
    this.lastVersion = page.metadata.resourceVersion ?? '';
    this.target.replace(objects);
  }

  private async watch(signal: AbortSignal): Promise<void> {
    const { client, clock, random, resource } = this.options;
    const startedMs = clock.monotonicMs();
    let events = 0;
    const timeoutSeconds = Math.floor(MIN_WATCH_SECONDS * (1 + random.next()));
    this.hasOpened = false;
    const stream = await client.watch(resource, {
      ...this.selectors,
      resourceVersion: this.lastVersion ?? '',
      allowWatchBookmarks: true,
      isTrimmed: this.options.trimsManagedFields === true,
      timeoutSeconds,
      signal,
    });
    this.hasOpened = true;
    const openedMs = clock.monotonicMs();
    try {
      for await (const event of stream) {
        if (signal.aborted) return stream.stop();
        events++;
        if (event.type === 'ERROR') throw new StatusError(event.object);
        this.lastVersion = event.object.metadata.resourceVersion ?? this.lastVersion;
        if (event.type !== 'BOOKMARK') this.target.changed(event.type, event.object);
      }
    } finally {
      // A watch that lasted has worked, even if it then broke. Otherwise, a load balancer's idle timeout would make each pause longer.
      if (clock.monotonicMs() - openedMs >= SHORT_WATCH_MS) this.delay.reset();
    }
    const isShort = events === 0 && clock.monotonicMs() - startedMs < SHORT_WATCH_MS;
    if (isShort) throw new Error('very short watch: Unexpected watch close - watch lasted less than a second and no items received');
    this.delay.reset();
  }

  /** Prepares the next attempt after a failure. Returns whether to back off first. */
  private recover(error: unknown, wasListing: boolean): boolean {
    const compacted = isExpired(error) || isResourceVersionTooLarge(error);
    if (wasListing) {
      if (!compacted || this.listVersion === '') return true;
      this.listVersion = '';
      return false;
    }
    if (error instanceof StatusError && error.status.code !== 429) {
      // The server rejected the watch, so list again from the last version seen. (After a broken connection, the watch would just resume.)
      // The server is responding, so also reset the back-off.
      this.delay.reset();
      this.listVersion = this.lastVersion || '0';
      this.lastVersion = undefined;
    }
    return true;
  }

  /** Like client-go, it says nothing about a watch that only has to be opened again. */
  private report(error: unknown, wasListing: boolean): void {
    const { telemetry, resource } = this.options;
    const isRefused =
      error instanceof RequestError ? error.code === 'ECONNREFUSED' : error instanceof StatusError && error.status.code === 429;
    if (!wasListing && (isRefused || isExpired(error))) return;
    const type = `*${resource.version}.${resource.kind}`;
    const text = JSON.stringify(wasListing ? `failed to list ${type}: ${errorMessage(error)}` : errorMessage(error));
    if (wasListing || !this.hasOpened) telemetry?.log('error', `"Failed to watch" err=${text} logger="UnhandledError" type="${type}"`);
    else telemetry?.log('info', `"Warning: watch ended with error" type="${type}" err=${text}`);
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.options;
    const requests = signalTree(signal);
    while (!signal.aborted) {
      const isListing = this.lastVersion === undefined;
      // A signal per request keeps abort listeners from piling up on the long-lived signal.
      const request = requests.fork();
      try {
        await (isListing ? this.list(request.signal) : this.watch(request.signal));
      } catch (error) {
        if (signal.aborted) return;
        if (this.recover(error, isListing)) {
          this.report(error, isListing);
          await pause(clock, this.delay.next(), request.signal);
        }
      } finally {
        request.release();
      }
    }
  }
}

/** Runs until the signal aborts. Never rejects: failures are logged as client-go does and tried again with back-off. */
export function runReflector<T extends KubeObject>(
  options: ReflectorOptions<T>,
  target: ReflectorTarget<T>,
  signal: AbortSignal,
): Promise<void> {
  return new Reflector(options, target).run(signal);
}

/** Sleeps, but resolves early if the signal aborts. */
function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const stop = clock.after(ms, () => {
      signal.removeEventListener('abort', onAbort);
      resolve();
    });
    const onAbort = (): void => {
      stop();
      resolve();
    };
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
}
