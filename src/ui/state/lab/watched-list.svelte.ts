/**
 * One resource of the API server, listed and then watched through `lab.fetch`, as any client would. When the server is away it says
 * so and tries again when nudged, less often each time; what was last seen stays on screen.
 */
import { SvelteMap } from 'svelte/reactivity';
import { jsonLines } from '#apimachinery';
import type { Lab } from '#lab';
import { errorMessage } from '#stdlib';
import type { Batched, FrameBatch } from '../updates/frame-batch.ts';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';
import { chunksOf } from './body-chunks.ts';
import { goneKeys, keyOf, type KubeObject } from '../../model/objects.ts';
import { Refusal, refusalOf } from './refusal.ts';

/** Nudges that pass before another try at the most. */
const NUDGES_BETWEEN_TRIES_MAX = 8;

interface WatchLine {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: KubeObject & { readonly code?: number; readonly message?: string };
}

interface ListBody<T> {
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly T[];
}

/** The server has forgotten where the watch stood; the list has to be read anew. */
class Expired extends Error {}

/** What the page reads by itself is nobody's work: under this name the checks of lessons pass it by. */
export const PAGE_USER_AGENT = { 'x-user-agent': 'tabernetes-page' } as const;

/** How a list is asked for, and how objects are found in its answer and in a watch event. */
export interface ListForm<T> {
  readonly accept: string;
  items(body: unknown): readonly T[];
  changed(object: unknown): readonly T[];
}

/** Objects as they are. */
const wholeObjects = <T>(): ListForm<T> => ({
  accept: 'application/json',
  items: (body) => (body as ListBody<T>).items,
  changed: (object) => [object as T],
});

/** How a list is asked for and shown. */
interface WatchedListOptions<T extends KubeObject> {
  readonly form?: ListForm<T>;
  /** When changes are shown. */
  readonly batched: Batched;
}

/** The objects of one path (with or without a query), kept up to date. */
export class WatchedList<T extends KubeObject> {
  readonly items = new SvelteMap<string, T>();
  /** The same as a list. Who reads it depends on one thing, not on each object. */
  all = $state.raw<readonly T[]>([]);
  /** How many changes have ever arrived, shown or not. */
  changes = 0;
  /** waiting: nothing has arrived yet; watching: up to date; broken: the server does not answer. */
  state = $state<'waiting' | 'watching' | 'broken'>('waiting');
  /** Why it does not, in the words of who refused. */
  problem = $state('');
  /** Of the refusal, as HTTP has it; 0 where nobody answered. */
  problemCode = $state(0);
  /** Nudges until the next try; 0 while there is none to wait for. */
  triesIn = $state(0);
  /** Called each time that `items` was brought up to date. */
  onShown: (() => void) | undefined;
  readonly path: string;
  #abort: AbortController | undefined;
  #wake: (() => void) | undefined;
  #nudges = 0;
  #wait = 1;
  /** The latest version of each object since it was last shown; `undefined` for one that is gone. */
  readonly #changed = new KeyedBuffer<T | undefined>();
  readonly #batch: FrameBatch;

  readonly #form: ListForm<T>;

  constructor(path: string, { form = wholeObjects(), batched }: WatchedListOptions<T>) {
    this.path = path;
    this.#form = form;
    this.#batch = batched(() => this.#show());
  }

  /** Counts the objects that are shown, and the new ones that are waiting to be. */
  get knownCount(): number {
    return this.items.size + [...this.#changed.keys()].filter((key) => !this.items.has(key)).length;
  }

  /** Begins, or begins anew with another cluster. */
  start(fetch: Lab['fetch']): void {
    this.stop();
    this.items.clear();
    this.all = [];
    this.state = 'waiting';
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

  /** Something happened, or a second went by: a good time to try again. `atOnce` when the server is known to be back. */
  nudge(atOnce = false): void {
    this.#nudges++;
    if (!this.#wake) return;
    this.triesIn = atOnce ? 0 : Math.max(0, this.#wait - this.#nudges);
    if (this.triesIn === 0) this.#wake();
  }

  async #run(fetch: Lab['fetch'], signal: AbortSignal): Promise<void> {
    let version: string | undefined;
    while (!signal.aborted) {
      try {
        version ??= await this.#list(fetch, signal);
        version = await this.#watch(fetch, version, signal);
        this.#wait = 1;
      } catch (error) {
        if (signal.aborted) return;
        version = undefined;
        if (error instanceof Expired) continue;
        this.state = this.state === 'waiting' ? 'waiting' : 'broken';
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

  async #list(fetch: Lab['fetch'], signal: AbortSignal): Promise<string> {
    const response = await fetch(this.path, { signal, headers: { ...PAGE_USER_AGENT, accept: this.#form.accept } });
    if (!response.ok) throw await refusalOf(response);
    const body = (await response.json()) as ListBody<T>;
    const items = this.#form.items(body);
    for (const key of goneKeys(this.items.keys(), items)) this.#changed.set(key, undefined);
    for (const item of items) this.#changed.set(keyOf(item), item);
    // Nobody is to see that it is up to date and has nothing.
    if (this.state === 'waiting') this.#show();
    else this.#batch.request();
    this.state = 'watching';
    this.problem = '';
    return body.metadata.resourceVersion;
  }

  /** Follows the watch to its end; the version it reached. */
  async #watch(fetch: Lab['fetch'], from: string, signal: AbortSignal): Promise<string> {
    let version = from;
    const response = await fetch(
      `${this.path}${this.path.includes('?') ? '&' : '?'}watch=1&allowWatchBookmarks=true&resourceVersion=${from}`,
      {
        signal,
        headers: { ...PAGE_USER_AGENT, accept: this.#form.accept },
      },
    );
    if (response.status === 410) throw new Expired('expired');
    if (!response.ok || !response.body) throw await refusalOf(response);
    for await (const line of jsonLines(chunksOf(response.body))) {
      const { type, object } = line as WatchLine;
      if (type === 'ERROR')
        throw object.code === 410 ? new Expired('expired') : new Error(object.message ?? 'the watch ended with an error');
      const items = type === 'BOOKMARK' ? [] : this.#form.changed(object);
      version = object.metadata.resourceVersion || items.at(-1)?.metadata.resourceVersion || version;
      for (const item of items) this.#buffer(keyOf(item), type === 'DELETED' ? undefined : item);
    }
    return version;
  }

  #buffer(key: string, item: T | undefined): void {
    this.changes++;
    // What came and went while the page was hidden leaves nothing behind.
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
