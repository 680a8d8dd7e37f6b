/**
 * Lists and watches one resource through `lab.fetch`, like any client. If the API server is unreachable, it keeps the last objects and
 * retries with exponential backoff. It has no timer: the backoff is counted in calls to `nudge`, which its owner makes about once a second.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Lab } from '#lab';
import { followList, WatchExpired, type Follower, type ListForm } from '#lab/watch';
import { errorMessage } from '#stdlib';
import { goneKeys, keyOf, type KubeObject } from '#diagnoses';
import type { Batched, FrameBatch } from '../updates/frame-batch.ts';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';
import { Refusal, refusalOf } from './refusal.ts';

/** The maximum backoff, in calls to `nudge`. */
const NUDGES_BETWEEN_TRIES_MAX = 8;

/** Marks the page's own requests, so that lesson checks ignore them. */
export const PAGE_USER_AGENT = { 'x-user-agent': 'tabernetes-page' } as const;

interface WatchedListOptions<T extends KubeObject> {
  readonly form?: ListForm<T>;
  /** Schedules when buffered changes are published. */
  readonly batched: Batched;
}

/** The objects of one path (with or without a query), kept up to date. */
export class WatchedList<T extends KubeObject> {
  readonly items = new SvelteMap<string, T>();
  /** `items` as an array. Reading it creates one reactive dependency instead of one per object. */
  all = $state.raw<readonly T[]>([]);
  /** How many changes have ever arrived, shown or not. */
  changes = 0;
  /** `waiting` lasts until the first list arrives. `broken` means that a later request has failed. */
  state = $state<'waiting' | 'watching' | 'broken'>('waiting');
  problem = $state('');
  /** The last error's HTTP status, or 0 if there was none. */
  problemCode = $state(0);
  /** How many attempts have failed since the last list arrived. */
  failures = $state(0);
  /** The number of nudges until the next retry, or 0 if none is pending. */
  triesIn = $state(0);
  /** Called each time that `items` was brought up to date. */
  onShown: (() => void) | undefined;
  readonly path: string;
  #abort: AbortController | undefined;
  #wake: (() => void) | undefined;
  #nudges = 0;
  #wait = 1;
  /** The changes that aren't in `items` yet: each changed object's latest version, or `undefined` if it was deleted. */
  readonly #changed = new KeyedBuffer<T | undefined>();
  readonly #batch: FrameBatch;

  readonly #form: ListForm<T> | undefined;

  constructor(path: string, { form, batched }: WatchedListOptions<T>) {
    this.path = path;
    this.#form = form;
    this.#batch = batched(() => this.#show());
  }

  /** The number of objects in `items`, plus the new ones that are still buffered. */
  get knownCount(): number {
    return this.items.size + [...this.#changed.keys()].filter((key) => !this.items.has(key)).length;
  }

  start(fetch: Lab['fetch']): void {
    this.stop();
    this.items.clear();
    this.all = [];
    this.state = 'waiting';
    this.failures = 0;
    this.problem = '';
    this.#abort = new AbortController();
    void this.#run(fetch, this.#abort.signal);
  }

  stop(): void {
    this.#abort?.abort();
    this.#abort = undefined;
    this.#wake?.();
    this.#batch.cancel();
    this.#changed.take();
  }

  /** Shows the buffered changes without waiting for the batch. */
  catchUp(): void {
    this.#show();
  }

  /** Counts down to the next retry. Pass `atOnce` if the server is known to be back. */
  nudge(atOnce = false): void {
    this.#nudges++;
    if (!this.#wake) return;
    this.triesIn = atOnce ? 0 : Math.max(0, this.#wait - this.#nudges);
    if (this.triesIn === 0) this.#wake();
  }

  async #run(fetch: Lab['fetch'], signal: AbortSignal): Promise<void> {
    const options = { signal, headers: PAGE_USER_AGENT, form: this.#form, errorOf: refusalOf };
    const follower: Follower<T> = {
      onList: (items) => this.#replace(items),
      onChange: (type, item) => this.#buffer(keyOf(item), type === 'DELETED' ? undefined : item),
      onWatchEnd: () => void (this.#wait = 1),
    };
    while (!signal.aborted) {
      try {
        await followList(fetch, this.path, options, follower);
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof WatchExpired) continue;
        this.state = this.state === 'waiting' ? 'waiting' : 'broken';
        this.failures++;
        this.problem = errorMessage(error);
        this.problemCode = error instanceof Refusal ? error.code : 0;
        await this.#nudged();
      }
    }
  }

  #nudged(): Promise<void> {
    this.#nudges = 0;
    this.triesIn = this.#wait;
    return new Promise((resolve) => {
      this.#wake = () => {
        this.#wake = undefined;
        this.#wait = Math.min(this.#wait * 2, NUDGES_BETWEEN_TRIES_MAX);
        resolve();
      };
    });
  }

  #replace(items: readonly T[]): void {
    // The list replaces any changes that are still buffered.
    this.#changed.take();
    for (const key of goneKeys(this.items.keys(), items)) this.#changed.set(key, undefined);
    for (const item of items) this.#changed.set(keyOf(item), item);
    // Publish the first list immediately, or it would briefly look loaded but empty.
    if (this.state === 'waiting') this.#show();
    else this.#batch.request();
    this.state = 'watching';
    this.failures = 0;
    this.problem = '';
  }

  #buffer(key: string, item: T | undefined): void {
    this.changes++;
    // Store no entry for an object that is deleted before it was shown. That bounds the buffer while the page is hidden.
    if (item || this.items.has(key)) this.#changed.set(key, item);
    else this.#changed.delete(key);
    this.#batch.request();
  }

  #show(): void {
    const changed = this.#changed.take();
    for (const [key, item] of changed) {
      if (item === undefined) this.items.delete(key);
      else if (this.items.get(key)?.metadata.resourceVersion !== item.metadata.resourceVersion) this.items.set(key, item);
    }
    if (changed.size > 0) this.all = [...this.items.values()];
    this.onShown?.();
  }
}
