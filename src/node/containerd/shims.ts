/** containerd's side of the shims: starts them, reconnects after a restart, watches their tasks and stops them. */
import { createPipe, createRpcClient, readLines, type Kernel, type Process, type RpcClient } from '#host';
import type { Catalog } from '#containerd/oci';
import type { SandboxRecord, ShimAddress } from './records.ts';
import { shim } from './shim.ts';
import type { TaskState } from './task.ts';

export interface Shims {
  start(sandboxId: string, namespace: string): Promise<ShimAddress>;
  /** Returns the client for a sandbox's shim, or undefined if the shim was killed or belongs to an earlier boot. */
  client(sandbox: SandboxRecord): RpcClient | undefined;
  /** Calls `onTask` for each state change of a sandbox's tasks, and `onLost` once when its shim exits. */
  follow(sandbox: SandboxRecord, onTask: (state: TaskState) => void, onLost: () => void): void;
  end(sandbox: SandboxRecord): Promise<void>;
}

const SHIM_NAME = 'containerd-shim-runc-v2';

const CHECKPOINT_PREFIX = 'shim/';
const SPAWN_OPTIONS = { name: SHIM_NAME, privileged: true, isSystem: true } as const;

/** Starts the shims of a snapshot again. They get their old process IDs and ports, so containerd finds them as after a restart. */
export function resumeShims(kernel: Kernel, catalog: Catalog): void {
  for (const checkpointKey of kernel.resumable(CHECKPOINT_PREFIX)) kernel.spawnDetached(shim(catalog), { ...SPAWN_OPTIONS, checkpointKey });
}

/** Whether the shim that a record names is still running. */
export const hasLiveShim = (kernel: Kernel, { shim: address }: SandboxRecord): boolean =>
  address !== undefined && address.bootId === kernel.facts.bootId && kernel.process(address.pid)?.name === SHIM_NAME;

export function createShims(process: Process, kernel: Kernel, catalog: Catalog): Shims {
  const clients = new Map<string, RpcClient>();
  const client = (sandbox: SandboxRecord): RpcClient | undefined => {
    if (!hasLiveShim(kernel, sandbox)) return undefined;
    let known = clients.get(sandbox.id);
    if (!known) {
      known = createRpcClient(process.network, process.clock, '127.0.0.1', sandbox.shim!.port);
      clients.set(sandbox.id, known);
    }
    return known;
  };
  return {
    client,
    async start(sandboxId, namespace) {
      const output = createPipe();
      const child = kernel.spawnDetached(shim(catalog), {
        ...SPAWN_OPTIONS,
        checkpointKey: CHECKPOINT_PREFIX + sandboxId,
        argv: ['-namespace', 'k8s.io', '-id', sandboxId, '-netns', namespace, '-address', '/run/containerd/containerd.sock'],
        stdout: output.writer,
      });
      void child.exit.then(() => output.writer.close());
      for await (const line of readLines(output.reader)) return { pid: child.pid, port: Number(line), bootId: kernel.facts.bootId };
      throw new Error(`failed to start shim: ${SHIM_NAME} exited before it listened`);
    },
    follow(sandbox, onTask, onLost) {
      const run = async (): Promise<void> => {
        const reached = client(sandbox);
        if (!reached) return;
        const stream = await reached.stream<never, TaskState>('Task/Events', { timeoutMs: Infinity });
        for (let state = await stream.receive(); state; state = await stream.receive()) onTask(state);
      };
      // An unreachable shim counts as exited, and its containers as lost.
      run().then(onLost, onLost);
    },
    async end(sandbox) {
      const reached = client(sandbox);
      clients.delete(sandbox.id);
      if (!reached) return;
      try {
        await reached.call('Task/Shutdown', {});
      } catch {
        // Kill a shim that doesn't respond.
        kernel.signal(sandbox.shim!.pid, 'KILL');
      }
      await kernel.wait(sandbox.shim!.pid);
      reached.close();
    },
  };
}
