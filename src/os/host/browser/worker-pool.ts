/**
 * The workers of a page. A worker's first run of any code is slow, because it has to load and compile it. When one cluster replaces
 * another, its workers are therefore reset and handed to the new machines. A worker has no state outside its machine, so nothing carries over.
 */
import * as Comlink from 'comlink';
import { isWorkerMissing, withinDeadline } from './management-calls.ts';

/** The entry scripts for machines. Each role has its own, except that an etcd host uses `control-plane-host`. */
export type MachineEntry = 'control-plane-host' | 'worker-host' | 'load-balancer' | 'workstation';
/** The entry scripts for shared services. Each runs in one worker, which serves all labs on the page. */
export type ServiceEntry = 'clock' | 'memory-disks' | 'drill';
export type WorkerEntry = MachineEntry | ServiceEntry;

/** How long a worker may take to reset. A slower one may be stuck, and is replaced. */
const RESET_WITHIN_MS = 1_500;
/** How long an unused worker stays in the pool: `retired` after its machine has ended, and `warmed` after it was started in advance. */
const LINGER_MS = { retired: 2_000, warmed: 20_000 } as const;

/**
 * A machine's worker. Its Comlink proxy is stored with it, because Comlink closes the endpoint when the last proxy is garbage-collected.
 */
export interface PooledWorker {
  readonly entry: MachineEntry;
  readonly name: string;
  readonly worker: Worker;
  readonly remote: Comlink.Remote<{ reset(): void }>;
  /** Resolves to false if the worker has to be replaced. */
  readonly isUsable: Promise<boolean>;
  /** The number of machines that this worker has already run. */
  readonly uses: number;
}

/** One lab's connection to a service. It receives the worker's `error` events too. */
export type ServiceEndpoint = Comlink.Endpoint & { readonly thread: Worker; terminate(): void };

interface Service {
  readonly worker: Worker;
  users: number;
}

/** A pool of reusable workers, empty at first. `startWorker` may throw if the page runs too many workers. */
export class WorkerPool {
  /** The unused workers, each with the timer that will terminate it. */
  readonly #spares = new Map<PooledWorker, ReturnType<typeof setTimeout>>();
  readonly #services = new Map<ServiceEntry, Service>();

  constructor(
    private readonly startWorker: (entry: WorkerEntry, name: string) => Worker,
    /** Whether to keep the workers that a new cluster doesn't need. If false, they're terminated at once. */
    private readonly keepsSurplus = true,
  ) {}

  take(entry: MachineEntry, name: string): PooledWorker {
    const spares = [...this.#spares.keys()].filter((spare) => spare.entry === entry);
    const spare = spares.find((each) => each.name === name) ?? spares[0];
    if (!spare) return this.#start(entry, name);
    this.#forget(spare);
    return { ...spare, name };
  }

  /** Takes back a worker whose machine has ended. */
  retire(used: PooledWorker): void {
    const reset = withinDeadline(used.remote.reset(), `${used.name} resets`, RESET_WITHIN_MS);
    this.#keep(
      { ...used, uses: used.uses + 1, isUsable: Promise.allSettled([reset]).then(([{ status }]) => status === 'fulfilled') },
      LINGER_MS.retired,
    );
  }

  /**
   * Starts a worker in advance for each of these machines, unless the pool has one. If the page has too many workers, the machine's boot
   * reports that later.
   */
  warmUp(machines: readonly (readonly [entry: MachineEntry, name: string])[]): void {
    const taken: PooledWorker[] = [];
    try {
      for (const [entry, name] of machines) taken.push(this.take(entry, name));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
    if (!this.keepsSurplus) this.clear();
    for (const worker of taken) this.#keep(worker, LINGER_MS.warmed);
  }

  /** Connects to a service's worker, which is started on first use and terminated when its last connection closes. */
  connect(entry: ServiceEntry): ServiceEndpoint {
    const service = this.#services.get(entry) ?? this.#startService(entry);
    const { worker } = service;
    const { port1, port2 } = new MessageChannel();
    worker.postMessage(undefined, [port2]);
    service.users++;
    const closing = new AbortController();
    return {
      thread: worker,
      postMessage: (message, transfer = []) => port1.postMessage(message, transfer),
      addEventListener: (type, listener) =>
        (type === 'error' ? worker : port1).addEventListener(type, listener, { signal: closing.signal }),
      removeEventListener: (type, listener) => port1.removeEventListener(type, listener),
      start: () => port1.start(),
      terminate: () => {
        if (closing.signal.aborted) return;
        // Pass a string as the reason. The default error's stack trace would keep the whole lab in memory, because Comlink holds on to this
        // endpoint.
        closing.abort('closed');
        port1.postMessage('close');
        port1.close();
        if (--service.users === 0) this.#endService(entry, service);
      },
    };
  }

  /** Terminates the workers that are waiting for a machine. */
  clear(): void {
    for (const spare of [...this.#spares.keys()]) this.#terminate(spare);
  }

  /** Terminates the waiting control plane workers that have been reused. V8 enlarges their heaps with each resume, and is slow to shrink them. */
  releaseGrown(): void {
    for (const spare of [...this.#spares.keys()]) if (spare.entry === 'control-plane-host' && spare.uses > 1) this.#terminate(spare);
  }

  #start(entry: MachineEntry, name: string): PooledWorker {
    // `loaded` resolves when the worker's script is downloaded. The download has its own timeout, so a slow link doesn't count toward the
    // boot's deadline.
    let worker: Worker & { readonly loaded?: Promise<unknown> };
    try {
      worker = this.startWorker(entry, name);
    } catch (error) {
      if (this.#spares.size === 0) throw error;
      this.clear();
      worker = this.startWorker(entry, name);
    }
    return { entry, name, worker, remote: Comlink.wrap(worker), isUsable: Promise.resolve(worker.loaded).then(() => true), uses: 0 };
  }

  #keep(spare: PooledWorker, lingerMs: number): void {
    // Drop an unused worker that fails, without reporting it. The next machine starts a new worker, and reports it if that one fails too.
    spare.worker.onerror = () => this.#terminate(spare);
    spare.worker.onmessage = spare.worker.onmessageerror = null;
    this.#spares.set(
      spare,
      setTimeout(() => this.#terminate(spare), lingerMs),
    );
  }

  #forget(spare: PooledWorker): void {
    clearTimeout(this.#spares.get(spare));
    this.#spares.delete(spare);
  }

  #terminate(spare: PooledWorker): void {
    this.#forget(spare);
    spare.worker.terminate();
  }

  #startService(entry: ServiceEntry): Service {
    const service = { worker: this.startWorker(entry, entry), users: 0 };
    // End the service if its script couldn't be downloaded, so that the next connection tries again.
    service.worker.addEventListener('error', (event) => isWorkerMissing(event) && this.#endService(entry, service));
    this.#services.set(entry, service);
    return service;
  }

  #endService(entry: ServiceEntry, service: Service): void {
    if (this.#services.get(entry) === service) this.#services.delete(entry);
    service.worker.terminate();
  }
}
