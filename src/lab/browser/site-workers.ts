/**
 * Starts workers from the lab's site, and retries if their code fails to load. A sandboxed frame can't start a worker from a URL, and
 * Chromium caches nothing for such a frame, so there the page downloads each file once and the workers import it from a blob.
 * The sandboxed frame in tests/page/course/embedding/examples.test.ts takes that path.
 */
import type { WorkerEntry } from '#host/browser';
import { missingFile, scriptBlob, succeedsWithin, supervise } from '#loader';
import { errorMessage, ignoreFailure } from '#stdlib';
import { createCodeCache } from './code-cache.ts';
import { STAGGERED_CORES_MAX, staggeredStarts } from './staggered-starts.ts';
import { isService, type StartWorker } from './start-worker.ts';

/** The timeout of each attempt to start a worker, counted from when its files have been downloaded. */
const START_LIMITS_MS = [10_000, 20_000, 40_000] as const;

/** A worker's loading progress. It sends `earlyFiles` when its entry script starts, and `lazyFiles` when it's ready for messages. */
type LoaderMessage = MessageEvent<{ earlyFiles?: string[]; lazyFiles?: string[] }>;

/**
 * A Worker wrapper that retries a failed start. It queues messages until the worker has loaded, because a MessagePort can be
 * transferred only once, so a message couldn't be sent again after a retry.
 */
class SiteWorker extends EventTarget {
  onerror: Worker['onerror'] = null;
  onmessage: Worker['onmessage'] = null;
  onmessageerror: Worker['onmessageerror'] = null;
  /** Resolves when the worker has loaded, has failed or is terminated. */
  readonly loaded: Promise<unknown>;
  #worker: Worker | undefined;
  #queuedMessages: [unknown, Transferable[]][] | undefined = [];
  /** They listen on the real worker, because dispatching each message again would double its cost. */
  #messageListeners: EventListener[] = [(event) => this.onmessage?.call(this as never, event as MessageEvent)];
  #isTerminated = false;
  #endLoading = (): void => undefined;

  constructor(
    private readonly url: string,
    /** Creates the real worker. Don't name this `start`: Comlink would call a member of that name with every message. */
    private readonly create: () => Worker | Promise<Worker>,
    private readonly copyOf: (url: string) => Promise<Blob>,
  ) {
    super();
    this.loaded = new Promise<void>((resolve) => (this.#endLoading = resolve));
    this.#load().then(this.#endLoading, (error: unknown) => {
      this.#emit(new ErrorEvent('error', { message: errorMessage(error) }));
      this.terminate();
    });
  }

  override addEventListener(type: string, listener: EventListener, options?: AddEventListenerOptions): void {
    if (type !== 'message') return super.addEventListener(type, listener, options);
    if (options) throw new TypeError('a message listener of this worker takes no options');
    this.#messageListeners.push(listener);
    this.#worker?.addEventListener(type, listener);
  }

  override removeEventListener(type: string, listener: EventListener): void {
    if (type !== 'message') return super.removeEventListener(type, listener);
    this.#messageListeners = this.#messageListeners.filter((each) => each !== listener);
    this.#worker?.removeEventListener(type, listener);
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    if (this.#queuedMessages) this.#queuedMessages.push([message, transfer]);
    else this.#worker?.postMessage(message, transfer);
  }

  terminate(): void {
    this.#isTerminated = true;
    this.#worker?.terminate();
    for (const listener of this.#messageListeners.splice(0)) this.#worker?.removeEventListener('message', listener);
    // Comlink keeps this object until its proxy is collected, and a handler can refer to that proxy.
    this.onerror = this.onmessage = this.onmessageerror = null;
    this.#endLoading();
  }

  #emit(event: Event): void {
    if (this.#isTerminated) return;
    this.dispatchEvent(event);
    (Reflect.get(this, `on${event.type}`) as EventListener | null)?.(event);
  }

  async #load(): Promise<void> {
    let failure = '';
    for (const limitMs of START_LIMITS_MS) {
      if (this.#isTerminated) return;
      const worker = (this.#worker = await this.create());
      if (this.#isTerminated) return worker.terminate();
      for (const listener of this.#messageListeners) worker.addEventListener('message', listener);
      worker.onmessageerror = ({ type }) => this.#emit(new MessageEvent(type));
      worker.onerror = (event) => {
        failure = event.message;
        if (this.#queuedMessages) event.preventDefault();
        else this.#emit(new ErrorEvent('error', { message: failure }));
      };
      if (await this.#hasLoaded(worker, limitMs)) {
        for (const sent of this.#queuedMessages ?? []) worker.postMessage(...sent);
        this.#queuedMessages = undefined;
        return;
      }
      worker.terminate();
    }
    throw failure ? new Error(failure) : missingFile(this.url);
  }

  async #hasLoaded(worker: Worker, limitMs: number): Promise<boolean> {
    const ended = new AbortController();
    const { signal } = ended;
    const received = (key: 'earlyFiles' | 'lazyFiles'): Promise<string[]> =>
      new Promise((resolve, reject) => {
        worker.addEventListener('message', ({ data }: LoaderMessage) => data[key] && resolve(data[key]), { signal });
        worker.addEventListener('error', reject, { signal });
      });
    const arrives = async (step: Promise<unknown>, urls: string[]): Promise<boolean> =>
      (await supervise(step, () => Promise.all(this.#isTerminated ? [] : urls.map(this.copyOf)))) || succeedsWithin(step, limitMs);
    const [started, ready] = [received('earlyFiles'), received('lazyFiles')];
    void ignoreFailure(ready, 'an entry that fails rejects both');
    try {
      return (await arrives(started, [this.url])) && (await arrives(ready, await started));
    } finally {
      ended.abort();
    }
  }
}

/** Returns the function that starts workers from the site. The promises start the prefetches of code-cache.ts. */
export function siteWorkers(idle: Promise<void>, needsCopies: Promise<void>): StartWorker {
  const entries: Record<WorkerEntry, URL> = {
    'control-plane-host': new URL('../../../workers/control-plane-host.ts', import.meta.url),
    'worker-host': new URL('../../../workers/worker-host.ts', import.meta.url),
    'load-balancer': new URL('../../../workers/load-balancer.ts', import.meta.url),
    workstation: new URL('../../../workers/workstation.ts', import.meta.url),
    'memory-disks': new URL('../../../workers/memory-disks.ts', import.meta.url),
    drill: new URL('../../../workers/drill.ts', import.meta.url),
    clock: new URL('../../../workers/clock.ts', import.meta.url),
  };
  const isSandboxed = window.origin === 'null';
  const { copyOf, answer } = createCodeCache(idle, needsCopies);
  const cachesCompiledCode = !isSandboxed && navigator.userAgent.includes('Chrome/');
  const takesTurns = cachesCompiledCode && navigator.hardwareConcurrency <= STAGGERED_CORES_MAX;
  const inTurn = staggeredStarts<SiteWorker>();

  /** Starts a worker from a blob. Such a worker can't be a module, so a classic script imports the entry dynamically. */
  async function fromBlob(url: string, name: string): Promise<Worker> {
    const entry = scriptBlob(await (await copyOf(url)).text());
    return new Worker(scriptBlob(`self.entryUrl=${JSON.stringify(url)};import("${entry}").catch(reportError)`), { name });
  }

  return (entry, name) => {
    const url = entries[entry].href;
    const start = () => (isSandboxed ? fromBlob(url, name) : new Worker(url, { type: 'module', name }));
    const sharesCode = takesTurns && !isService(entry);
    const worker = (
      sharesCode ? inTurn((mayLoad) => new SiteWorker(url, () => mayLoad.then(start), copyOf)) : new SiteWorker(url, start, copyOf)
    ) as Worker;
    worker.addEventListener('message', answer);
    return worker;
  };
}
