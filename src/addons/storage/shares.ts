/** The CSI driver's controller service. It creates, clones, expands and deletes volumes, each of which is a share on a file server. */
import { createRpcClient, lookUp, NFS_PORT, RpcError, type Process } from '#host';
import type { ShareRequest } from './file-server.ts';

export interface Driver {
  readonly name: string;
  /** Whether its volumes are block disks, which are attached to one node at a time. */
  readonly hasDisks: boolean;
  /** Calls a method on the file server. Rejects with a gRPC-style error message. */
  call(server: string | undefined, method: 'Provide' | 'Remove' | 'Attach' | 'Detach', request: ShareRequest): Promise<void>;
}

export const driverOf = (process: Process, name: string, hasDisks: boolean): Driver => ({
  name,
  hasDisks,
  async call(server, method, request) {
    try {
      if (!server) throw new RpcError('InvalidArgument', 'server is a required parameter');
      const rpc = createRpcClient(process.network, process.clock, (await lookUp(process, server))[0]!, NFS_PORT);
      await rpc.call(method, request).finally(() => rpc.close());
    } catch (error) {
      throw new Error(`rpc error: code = ${error instanceof RpcError ? error.code : 'Internal'} desc = ${(error as Error).message}`, {
        cause: error,
      });
    }
  },
});

export const SIDECAR_BACK_OFF = { baseDelayMs: 1_000, maxDelayMs: 30_000 } as const;

/** The data source for a new volume. */
export interface Origin {
  readonly share: string | undefined;
  readonly sizeBytes: number;
}
