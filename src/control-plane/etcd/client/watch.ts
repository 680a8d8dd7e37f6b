/** The client side of an etcd watch. Each watch has its own stream. */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import { RpcError, type Clock, type RpcStream } from '#host';

export interface WatchOptions {
  /** Whether to end the watch if its server has had no leader for a while (clientv3's WithRequireLeader). */
  readonly requireLeader?: boolean;
  /** How long to wait for the server to confirm the watch. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** A watch that the server has confirmed. */
export interface EtcdWatch {
  readonly watchId: number;
  /** The store's revision when the watch began. */
  readonly startedAtRevision: number;
  /**
   * Returns the next response. It has either events, with each revision complete, or none, which means that everything up to
   * `header.revision` has been sent. Returns undefined once the client has cancelled the watch.
   *
   * Throws RpcError: `OutOfRange` if the start revision was compacted (see `compactRevision`), `Canceled` if the server cancelled the
   * watch, and `Unavailable` if the server is gone.
   */
  receive(): Promise<etcd.WatchResponse | undefined>;
  requestProgress(): Promise<void>;
  cancel(): void;
  /** The revision that etcd has compacted to. Set only if the watch ended because it needed an older revision. */
  readonly compactRevision: number | undefined;
}

type ClientStream = RpcStream<etcd.WatchResponse, etcd.WatchRequest>;

async function confirmation(stream: ClientStream, clock: Clock, timeoutMs: number): Promise<etcd.WatchResponse> {
  let isTimedOut = false;
  const stop = clock.after(timeoutMs, () => {
    isTimedOut = true;
    stream.cancel();
  });
  try {
    const response = await stream.receive();
    if (!response) throw new RpcError('Unavailable', 'error reading from server: EOF');
    return response;
  } catch (error) {
    throw isTimedOut ? new RpcError('DeadlineExceeded', 'context deadline exceeded') : error;
  } finally {
    stop();
  }
}

/** Begins a watch on a fresh stream. */
export async function openWatch(
  stream: ClientStream,
  clock: Clock,
  request: etcd.WatchCreateRequest,
  options: WatchOptions & { timeoutMs: number },
): Promise<EtcdWatch> {
  let isCancelled = false;
  let compactRevision: number | undefined;
  const cancel = (): void => {
    if (isCancelled) return;
    isCancelled = true;
    options.signal?.removeEventListener('abort', cancel);
    stream.cancel();
  };
  options.signal?.addEventListener('abort', cancel, { once: true });
  const ended = (response: etcd.WatchResponse): RpcError => {
    compactRevision = response.compactRevision;
    if (compactRevision !== undefined) return etcdError('compacted');
    return new RpcError('Canceled', response.cancelReason ?? 'etcdserver: watch canceled');
  };
  let created: etcd.WatchResponse;
  try {
    await stream.send({ create: { ...request, ...(options.requireLeader && { requireLeader: true }) } });
    created = await confirmation(stream, clock, options.timeoutMs);
    if (created.canceled) throw ended(created);
  } catch (error) {
    cancel();
    throw error;
  }
  return {
    watchId: created.watchId,
    startedAtRevision: created.header.revision,
    async receive() {
      if (isCancelled) return undefined;
      try {
        const response = await stream.receive();
        if (response && !response.canceled) return response;
        throw response ? ended(response) : new RpcError('Unavailable', 'error reading from server: EOF');
      } catch (error) {
        if (isCancelled) return undefined;
        cancel();
        throw error;
      }
    },
    requestProgress: () => stream.send({ progress: {} }),
    cancel,
    get compactRevision() {
      return compactRevision;
    },
  };
}
