/** A copy of a cluster, on the simulator. Its time passes only when the drill steps it, as fast as the CPU allows. */
import { internalsOf, type ClusterSnapshot, type Lab } from '#lab';
import { readText } from '#lab/watch';
import { ignoreFailure } from '#stdlib';
import { KIND_PATHS, type Kind, type KubeObject, type PodObject } from '#diagnoses';
import { WatchedList, type ListSource } from './watched-list.ts';

export interface OpenedCopy {
  readonly lab: Lab;
  /** Runs the copy's simulation until one of the lab's own operations has ended, such as a resume. */
  settle<T>(promise: Promise<T>, limitMs: number): Promise<T>;
}

export type OpenCopy = (from: ClusterSnapshot) => Promise<OpenedCopy>;

/** The most lab time that a resume, or the rest of a boot, may take. */
const SETTLE_LIMIT_MS = 600_000;
const REQUEST_LIMIT_MS = 4_000;
/** While a call is pending, time passes in steps that double from the first to the longest. */
const STEP_MS = { first: 50, longest: 1_000 } as const;

export class Copy implements ListSource {
  readonly lab: Lab;
  /** Gets all pods whenever the watch reports a change, which can be between two reads. */
  onPodChange: ((pods: Iterable<PodObject>) => void) | undefined;
  readonly #watched = new Map<Kind, WatchedList<KubeObject>>();

  private constructor(
    private readonly opened: OpenedCopy,
    private readonly signal: AbortSignal | undefined,
  ) {
    this.lab = opened.lab;
  }

  /** Opens a copy, runs `work` on it, and closes it. */
  static async use<T>(open: OpenCopy, from: ClusterSnapshot, signal: AbortSignal | undefined, work: (copy: Copy) => Promise<T>) {
    signal?.throwIfAborted();
    const copy = new Copy(await open(from), signal);
    try {
      await copy.settle(ignoreFailure(copy.lab.ready, 'the drill checks for itself whether the API works'));
      await copy.settle(copy.lab.time.setRate(0));
      return await work(copy);
    } finally {
      copy.stopWatches();
      copy.lab.close({ isReplaced: true });
    }
  }

  get nowMs(): number {
    return this.lab.time.now;
  }

  /** Waits for an operation of the lab that needs no working cluster. */
  settle<T>(promise: Promise<T>): Promise<T> {
    return this.#unlessCanceled(this.opened.settle(promise, SETTLE_LIMIT_MS));
  }

  async stepTo(wallMs: number): Promise<void> {
    if (wallMs - this.nowMs >= 1) await this.#unlessCanceled(this.lab.time.step(wallMs - this.nowMs));
  }

  /** Lets time pass until `promise` settles. Returns undefined if that takes more than `limitMs`. */
  async within<T>(promise: Promise<T>, limitMs: number): Promise<T | undefined> {
    let isSettled = false;
    void ignoreFailure(promise, 'it is returned below').then(() => (isSettled = true));
    const untilMs = this.nowMs + limitMs;
    for (let stepMs: number = STEP_MS.first; !isSettled && this.nowMs < untilMs; stepMs = Math.min(2 * stepMs, STEP_MS.longest))
      await this.stepTo(this.nowMs + stepMs);
    return isSettled ? promise : undefined;
  }

  fetch(path: string, init: RequestInit): Promise<Response> {
    return this.lab.fetch(path, init);
  }

  answered<T>(response: Promise<T>): Promise<T | undefined> {
    return this.within(response, REQUEST_LIMIT_MS);
  }

  /** Sends an API request, and returns the response's body. Returns undefined if the API refuses it or doesn't respond in time. */
  async request<T>(path: string, method = 'GET', body?: object): Promise<T | undefined> {
    const aborter = new AbortController();
    const send = async (): Promise<T | undefined> => {
      const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
      const content = body && { body: JSON.stringify(body), headers: { 'content-type': type } };
      const response = await this.fetch(path, { method, signal: aborter.signal, ...content });
      const text = await readText(response);
      return response.ok ? (JSON.parse(text) as T) : undefined;
    };
    const answer = await this.answered(ignoreFailure(send(), 'an API that is down is a result of the trial'));
    if (answer === undefined) aborter.abort();
    return answer;
  }

  async list<T extends KubeObject>(kind: Kind): Promise<readonly T[] | undefined> {
    return (await this.request<{ items: T[] }>(KIND_PATHS[kind]))?.items;
  }

  /** Like `list`, for a kind that is read again and again. */
  watch<T extends KubeObject>(kind: Kind): Promise<readonly T[] | undefined> {
    const onChange = (objects: Iterable<KubeObject>): void =>
      kind === 'Pod' ? this.onPodChange?.(objects as Iterable<PodObject>) : undefined;
    if (!this.#watched.has(kind)) this.#watched.set(kind, new WatchedList(this, KIND_PATHS[kind], onChange));
    return this.#watched.get(kind)!.read() as Promise<readonly T[] | undefined>;
  }

  /** Call this after a power-off, because a watch through that machine would hang silently. */
  stopWatches(): void {
    for (const list of this.#watched.values()) list.stop();
  }

  machines(): ReturnType<Lab['machines']['list']> {
    return this.settle(this.lab.machines.list());
  }

  async snapshot(): Promise<ClusterSnapshot> {
    return (await this.settle(internalsOf(this.lab).copy())).snapshot;
  }

  #unlessCanceled<T>(promise: Promise<T>): Promise<T> {
    const { signal } = this;
    return new Promise((resolve, reject) => {
      const cancel = (): void => reject(signal?.reason as Error);
      if (signal?.aborted) cancel();
      signal?.addEventListener('abort', cancel);
      promise.finally(() => signal?.removeEventListener('abort', cancel)).then(resolve, reject);
    });
  }
}
