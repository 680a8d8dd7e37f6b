/** Caches the API objects that a lesson's checks read. Each resource is listed and watched once a check refers to it. */
import type { Lab } from '#lab';
import { followList } from '#lab/watch';
import { withCrashLoops } from './crash-loops.ts';
import { RESOURCES } from './resources.ts';

/** An object as checks see it. */
export interface ObservedObject {
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid: string; readonly resourceVersion?: string };
}

export interface DeletedObject {
  readonly resource: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
}

/** A snapshot of the cached lists. */
export interface ListsMark {
  readonly objects: ReadonlyMap<string, readonly ObservedObject[]>;
  readonly gone: readonly DeletedObject[];
}

export const DEFINITIONS = 'customresourcedefinitions';

interface Definition extends ObservedObject {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly plural: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean; readonly storage: boolean }[];
  };
}

/** Returns a custom resource's list path, or undefined if none of these CRDs serves it. `plural` may also be `plural.group`. */
export function customPathOf(definitions: readonly ObservedObject[], plural: string): string | undefined {
  const { spec } =
    (definitions as readonly Definition[]).find((each) => [each.spec.names.plural, each.metadata.name].includes(plural)) ?? {};
  const served = spec?.versions.filter((version) => version.served) ?? [];
  const version = served.find(({ storage }) => storage) ?? served[0];
  return spec && version && `/apis/${spec.group}/${version.name}/${spec.names.plural}`;
}

/** The lab time between retries while the API server is unreachable. */
const RETRY_MS = 500;

export class ObjectLists {
  readonly #lists = new Map<string, Map<string, ObservedObject>>();
  readonly #listed = new Set<string>();
  readonly #aborter = new AbortController();
  readonly #lab: Lab;
  readonly #onChange: () => void;
  readonly #paths: ReadonlyMap<string, string>;
  #waiting: { readonly fromMs: number; readonly resolve: () => void }[] = [];
  gone: readonly DeletedObject[] = [];

  constructor(lab: Lab, onChange: () => void, paths: ReadonlyMap<string, string> = RESOURCES) {
    this.#paths = paths;
    this.#lab = lab;
    this.#onChange = onChange;
  }

  /** Returns a resource's objects, and starts watching it if necessary. The list is empty until the server responds. */
  of(plural: string): readonly ObservedObject[] {
    this.follow(plural);
    return [...this.#lists.get(plural)!.values()];
  }

  /** Like `of`, but doesn't start a watch. */
  peek(plural: string): readonly ObservedObject[] {
    return [...(this.#lists.get(plural)?.values() ?? [])];
  }

  /** Whether every watched resource has been listed. */
  get isListed(): boolean {
    return this.#listed.size === this.#lists.size;
  }

  /** Starts watching a resource, unless it's already watched. The list holds `known` until the server responds. */
  follow(plural: string, known: readonly ObservedObject[] = []): void {
    if (this.#lists.has(plural)) return;
    this.#lists.set(plural, new Map(known.map((object) => [object.metadata.uid, object])));
    void this.#run(plural);
  }

  async #run(plural: string): Promise<void> {
    const { signal } = this.#aborter;
    const objects = this.#lists.get(plural)!;
    const options = { signal, headers: { accept: 'application/json', 'x-user-agent': 'tabernetes-lesson' } };
    const remove = ({ metadata: { name, namespace = '', uid } }: ObservedObject): void => {
      if (objects.delete(uid)) this.gone = [...this.gone, { resource: plural, name, namespace, uid }];
    };
    while (!signal.aborted) {
      try {
        const path = this.#paths.get(plural) ?? (await this.#customPath(plural));
        if (signal.aborted) return;
        await followList<ObservedObject>((input, init) => this.#lab.fetch(input, init), path, options, {
          onList: (items) => {
            const present = new Set(items.map(({ metadata }) => metadata.uid));
            for (const old of [...objects.values()]) if (!present.has(old.metadata.uid)) remove(old);
            for (const item of items) objects.set(item.metadata.uid, withCrashLoops(plural, item));
            this.#listed.add(plural);
            this.#onChange();
          },
          onChange: (type, object) => {
            if (type === 'DELETED') remove(object);
            else objects.set(object.metadata.uid, withCrashLoops(plural, object));
            this.#onChange();
          },
        });
      } catch {
        // The server is unreachable or the watch has expired. Keep the cached objects, and list again.
        const retry = this.#untilRetry();
        // If the learner has yet to build the cluster, count the list as loaded, so that the lesson doesn't wait for an API server.
        if (this.#lab.spec.controlPlanes === 0 && !signal.aborted && !this.#listed.has(plural)) {
          this.#listed.add(plural);
          this.#onChange();
        }
        await retry;
      }
    }
  }

  /**
   * Waits until a custom resource's CRD exists, and returns its list path. Checks see an empty list until then, and again after the CRD is
   * deleted.
   */
  async #customPath(plural: string): Promise<string> {
    while (!this.#aborter.signal.aborted) {
      const path = customPathOf(this.of(DEFINITIONS), plural);
      if (path) return path;
      if (this.#listed.has(DEFINITIONS)) this.#listed.add(plural);
      await this.#untilRetry();
    }
    return '';
  }

  #untilRetry(): Promise<void> {
    const fromMs = this.#lab.time.now + RETRY_MS;
    return new Promise((resolve) => this.#waiting.push({ fromMs, resolve }));
  }

  /** Retries the failed lists whose delay has passed, or all of them with `isUrgent`. Cluster events call it in place of a timer. */
  retryDue(isUrgent = false): void {
    const due = this.#waiting.filter(({ fromMs }) => isUrgent || this.#lab.time.now >= fromMs);
    if (due.length === 0) return;
    this.#waiting = this.#waiting.filter((each) => !due.includes(each));
    for (const { resolve } of due) resolve();
  }

  mark(): ListsMark {
    return { objects: new Map([...this.#lists.keys()].map((plural) => [plural, this.peek(plural)])), gone: this.gone };
  }

  /**
   * Stops these watches and starts new ones for the same kinds. Call it after the cluster is replaced, because resource versions belong to
   * one cluster. The lists start from `mark`, or empty.
   */
  recreate(mark?: ListsMark): ObjectLists {
    this.close();
    const next = new ObjectLists(this.#lab, this.#onChange, this.#paths);
    next.gone = mark?.gone ?? [];
    for (const plural of this.#lists.keys()) next.follow(plural, mark?.objects.get(plural));
    return next;
  }

  close(): void {
    this.#aborter.abort();
    for (const { resolve } of this.#waiting.splice(0)) resolve();
  }
}
