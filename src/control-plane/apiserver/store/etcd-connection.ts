/** Adapts the etcd client to the store's `Etcd` interface. */
import type { EtcdClient } from '#etcd/client';
import { isFromEtcdServer } from '#etcd/errors';
import type { Etcd, EtcdWatch, EtcdWatchListener } from './etcd.ts';
import type { etcd } from '#contracts';
import { RpcError } from '#host';

/** Forwards a watch's responses to the listener, and finally the error that ended it. */
function follow(client: EtcdClient, request: etcd.WatchCreateRequest, listener: EtcdWatchListener): EtcdWatch {
  let isCancelled = false;
  let opened: Awaited<ReturnType<EtcdClient['watch']>> | undefined;
  const end = (error: unknown): void => {
    if (isCancelled) return;
    const compactRevision = opened?.compactRevision;
    if (compactRevision !== undefined) {
      const header = { clusterId: '0', memberId: '0', revision: 0, raftTerm: 0 };
      listener.onResponse({ header, watchId: 0, canceled: true, compactRevision, events: [] });
    }
    listener.onEnd(error instanceof Error ? error : new Error(String(error)));
  };
  const run = async (): Promise<void> => {
    opened = await client.watch(request, { requireLeader: true });
    if (isCancelled) return opened.cancel();
    for (let response = await opened.receive(); response; response = await opened.receive()) {
      if (isCancelled) return;
      listener.onResponse(response);
    }
    end(new Error('the watch was closed'));
  };
  run().catch(end);
  return {
    cancel() {
      isCancelled = true;
      opened?.cancel();
    },
    requestProgress() {
      opened?.requestProgress().catch(() => opened?.cancel());
    },
  };
}

/**
 * Rethrows an error with the message that Go's etcd client would give: connection errors get gRPC's prefix, and etcd's own errors are
 * unchanged.
 */
function rethrowAsGoError(error: unknown): never {
  if (!(error instanceof RpcError) || error.code !== 'Unavailable' || isFromEtcdServer(error)) throw error;
  throw new RpcError(error.code, `rpc error: code = ${error.code} desc = ${error.message}`);
}

/** A write that has found no leader gets DeadlineExceeded from etcd itself, so it also has gRPC's prefix. */
function rethrowWriteError(error: unknown): never {
  if (!(error instanceof RpcError) || error.code !== 'DeadlineExceeded') return rethrowAsGoError(error);
  throw new RpcError(error.code, `rpc error: code = ${error.code} desc = ${error.message}`);
}

export function etcdConnection(client: EtcdClient): Etcd {
  return {
    range: (request, options) => client.range(request, options).catch(rethrowAsGoError),
    txn: (request, options) => client.txn(request, options).catch(rethrowWriteError),
    watch: (request, listener) => follow(client, request, listener),
    grantLease: async (ttl) => (await client.leaseGrant({ ttl }).catch(rethrowWriteError)).id,
    compact: async (revision) => void (await client.compact({ revision })),
  };
}
