/** Calls from the page to a machine's worker: each ends, by an answer, by a deadline, or with the worker. */
import * as Comlink from 'comlink';

/** A call to a worker that does not come back is given up after so long; the worker may be gone. */
const MANAGEMENT_DEADLINE_MS = 30_000;

/** `promise`, or a rejection naming `what` after the deadline. */
export function withinDeadline<T>(promise: Promise<T>, what: string, deadlineMs = MANAGEMENT_DEADLINE_MS): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${what}: no answer within ${deadlineMs / 1000} s`)), deadlineMs);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Why a worker failed. An error without a message means that its entry script couldn't be downloaded; the build adds a hash to its name. */
export const workerFailure = ({ message }: { readonly message?: string }, entry: string): string =>
  message || `the file ${entry}-*.js could not be loaded`;

/** Returns whether an error means that the worker never ran. */
export const isWorkerMissing = ({ message }: { readonly message?: string }): boolean => !message || message.endsWith('could not be loaded');

/** The calls that wait for one worker. Nothing tells them when it is terminated, so whoever cuts it ends them. */
export interface OpenCalls {
  track<T>(call: Promise<T>): Promise<T>;
  fail(reason: Error): void;
}

/** No calls yet. */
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

/** The worker's functions as plain ones: callbacks among the arguments cross as proxies, which the worker releases when it is done with them. */
export function withCallbacks<Management extends object>(remote: object, calls: OpenCalls): Management {
  const methods = remote as Record<string, (...args: unknown[]) => Promise<unknown>>;
  const proxied = (argument: unknown): unknown => (typeof argument === 'function' ? Comlink.proxy(argument as () => void) : argument);
  return new Proxy({} as Management, {
    // Without `then`, or a promise would take it for one of its kind.
    get: (_, name) =>
      typeof name === 'symbol' || name === 'then' ? undefined : (...args: unknown[]) => calls.track(methods[name]!(...args.map(proxied))),
  });
}
