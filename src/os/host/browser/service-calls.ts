/** Calls a service's worker so that every call settles, even if the worker fails or is ended, and errors keep their fields. */
import * as Comlink from 'comlink';
import { createOpenCalls, LabCallbacks, withCallbacks, workerFailure } from './management-calls.ts';
import { createLoop } from './ports.ts';
import type { ServiceEntry, WorkerPool } from './worker-pool.ts';

export interface ServiceConnection<Service> {
  readonly remote: Service;
  /** The result of `createLoop` for this worker. */
  readonly loop: number | undefined;
  /** Closes the connection, and rejects the pending and later calls with `reason`. */
  end(reason: unknown): void;
}

export function connectService<Service extends object>(pool: WorkerPool, entry: ServiceEntry): ServiceConnection<Service> {
  const endpoint = pool.connect(entry);
  const { thread } = endpoint;
  const calls = createOpenCalls();
  const callbacks = new LabCallbacks();
  let ended: { readonly reason: unknown } | undefined;
  const throwIfEnded = (): void => {
    if (ended) throw ended.reason;
  };
  function end(reason: unknown): void {
    ended ??= { reason };
    calls.fail(ended.reason as Error);
    callbacks.release();
    thread.removeEventListener('message', onMessage);
    endpoint.terminate();
  }
  /** The worker reports a file that it couldn't load on first use. */
  function onMessage({ data }: MessageEvent<{ failure?: string } | undefined>): void {
    if (data?.failure !== undefined) end(new Error(data.failure));
  }
  thread.addEventListener('message', onMessage);
  endpoint.addEventListener('error', (event) => end(new Error(workerFailure(event as ErrorEvent, entry))));
  const remote = withCallbacks<Service>(Comlink.wrap(endpoint), thread, calls, callbacks, throwIfEnded);
  return { remote, loop: createLoop(thread), end };
}

/** Makes this worker's errors reach the page with all their fields, such as `code`. Comlink sends only the name, message and stack. */
export function keepErrorFields(): void {
  const handler = Comlink.transferHandlers.get('throw')!;
  Comlink.transferHandlers.set('throw', {
    ...handler,
    serialize(thrown) {
      const [sent, transferred] = handler.serialize(thrown) as [{ isError: boolean; value: object }, Transferable[]];
      const { value } = thrown as { value: object };
      return [sent.isError ? { ...sent, value: { ...value, ...sent.value } } : sent, transferred];
    },
  });
}
