/** Helpers that make the page's calls to a worker settle, even if the worker hangs or is terminated. */
import { proxyFor, type Thread } from './ports.ts';

const MANAGEMENT_DEADLINE_MS = 30_000;

/** Rejects with an error that names `what` if `promise` misses the deadline. */
export function withinDeadline<T>(promise: Promise<T>, what: string, deadlineMs = MANAGEMENT_DEADLINE_MS): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${what}: no answer within ${deadlineMs / 1000} s`)), deadlineMs);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Describes why a worker failed. An error without a message means that its entry script couldn't be downloaded. The `*` stands for the hash
 * in the file name.
 */
export const workerFailure = ({ message }: { readonly message?: string }, entry: string): string =>
  message || `the file ${entry}-*.js could not be loaded`;

/** Returns whether an error means that the worker never ran. */
export const isWorkerMissing = ({ message }: { readonly message?: string }): boolean => !message || message.endsWith('could not be loaded');

/** Tracks a worker's pending calls. Terminating a worker doesn't reject them, so its owner must call `fail`. */
export interface OpenCalls {
  track<T>(call: Promise<T>): Promise<T>;
  fail(reason: Error): void;
}

export function createOpenCalls(): OpenCalls {
  const rejects = new Set<(reason: Error) => void>();
  return {
    track: (call) =>
      new Promise((resolve, reject) => {
        rejects.add(reject);
        call.then(resolve, reject).finally(() => rejects.delete(reject));
      }),
    fail(reason) {
      for (const reject of rejects) reject(reason);
    },
  };
}

type Callback = (...args: never[]) => unknown;

/**
 * The callbacks that one lab has passed to its workers. A callback's port stays open until the worker has collected its proxy, which a
 * reused worker may put off indefinitely. So a port reaches its callback only through this table, or it would keep a closed lab in memory.
 */
export class LabCallbacks {
  #targets = new WeakMap<Callback, Callback>();

  /** Returns what to pass to the worker. */
  proxyFor<Target extends Callback>(thread: Thread, target: Target) {
    // A call after `release` gets no answer, as on a closed port.
    const forward: Callback = (...args) =>
      this.#targets.has(forward) ? this.#targets.get(forward)!(...args) : new Promise(() => undefined);
    this.#targets.set(forward, target);
    return proxyFor(thread, forward as Target);
  }

  release(): void {
    this.#targets = new WeakMap();
  }
}

/**
 * Wraps a machine's Comlink remote to track its calls and pass callback arguments as proxies. The worker releases those when it's done.
 * Once the machine is off, calls reject without being sent, because its worker is gone or runs another machine.
 */
export function withCallbacks<Management extends object>(
  remote: object,
  thread: Thread,
  calls: OpenCalls,
  callbacks: LabCallbacks,
  throwIfOff: () => void,
): Management {
  const methods = remote as Record<string, (...args: unknown[]) => Promise<unknown>>;
  const proxied = (argument: unknown): unknown =>
    typeof argument === 'function' ? callbacks.proxyFor(thread, argument as Callback) : argument;
  const call = async (name: string, args: unknown[]): Promise<unknown> => {
    throwIfOff();
    return calls.track(methods[name]!(...args.map(proxied)));
  };
  return new Proxy({} as Management, {
    // Hide `then`, or `await` would treat the proxy as a promise.
    get: (_, name) => (typeof name === 'symbol' || name === 'then' ? undefined : (...args: unknown[]) => call(name, args)),
  });
}
