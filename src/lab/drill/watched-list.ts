/** A list of a copy's objects that a watch keeps current, so that reading it costs no request. */
import { followList } from '#lab/watch';
import { ignoreFailure } from '#stdlib';
import { keyOf, type KubeObject } from '#diagnoses';

/** A watch hangs silently if its path to the API server breaks, so none is trusted for longer than this. */
const RELIST_EVERY_MS = 60_000;

/** What a list needs from its copy. */
export interface ListSource {
  readonly nowMs: number;
  fetch(path: string, init: RequestInit): Promise<Response>;
  /** Lets time pass until the API has responded. Returns undefined if it doesn't. */
  answered<T>(response: Promise<T>): Promise<T | undefined>;
}

interface Watch<T> {
  readonly aborter: AbortController;
  readonly objects: Map<string, T>;
  readonly sinceMs: number;
  /** The objects in order, until one changes. */
  sorted?: readonly T[] | undefined;
}

export class WatchedList<T extends KubeObject> {
  #watch: Watch<T> | undefined;

  constructor(
    private readonly source: ListSource,
    private readonly path: string,
    private readonly onChange?: (objects: Iterable<T>) => void,
  ) {}

  /** Returns the objects in the order of an API list, or undefined if the API doesn't respond. It's the same array until one changes. */
  async read(): Promise<readonly T[] | undefined> {
    if (!this.#watch || this.source.nowMs - this.#watch.sinceMs >= RELIST_EVERY_MS) await this.#start();
    const watch = this.#watch;
    if (!watch) return undefined;
    watch.sorted ??= [...watch.objects].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, object]) => object);
    return watch.sorted;
  }

  /** Ends the watch. The next read starts another. */
  stop(): void {
    this.#watch?.aborter.abort();
    this.#watch = undefined;
  }

  async #start(): Promise<void> {
    this.stop();
    const { source } = this;
    const watch: Watch<T> = { aborter: new AbortController(), objects: new Map(), sinceMs: source.nowMs };
    const { aborter, objects } = watch;
    this.#watch = watch;
    const opened = new Promise<boolean>((resolve) => {
      const fetch = async (path: string, init: RequestInit): Promise<Response> => {
        const response = await source.fetch(path, init);
        // The list alone isn't enough, because the watch request may go to an API server that has just lost power.
        if (path !== this.path) resolve(response.ok);
        return response;
      };
      const following = followList<T>(
        fetch,
        this.path,
        { signal: aborter.signal, headers: {} },
        {
          onList: (items) => items.forEach((item) => objects.set(keyOf(item), item)),
          onChange: (type, object) => {
            watch.sorted = undefined;
            if (type === 'DELETED') objects.delete(keyOf(object));
            else objects.set(keyOf(object), object);
            this.onChange?.(objects.values());
          },
        },
      );
      void ignoreFailure(following, 'an API that is down is a result of the trial').then(() => {
        if (this.#watch === watch) this.stop();
        resolve(false);
      });
    });
    if (!(await source.answered(opened))) this.stop();
  }
}
