/**
 * Lists a machine's sandboxes and containers for the page's Node scene. It works without a running containerd, because containers outlive
 * containerd.
 */
import type { nodeInside } from '#contracts';
import type { Files, Kernel, Process } from '#host';
import { readRecord } from './record-store.ts';
import { STATE_DIRECTORY, type ContainerRecord, type SandboxRecord } from './records.ts';
import { hasLiveShim } from './shims.ts';

function recordsIn<T extends { readonly createdAt: number }>(files: Files, kind: string): T[] {
  const directory = `${STATE_DIRECTORY}/${kind}`;
  const names = files.stat(directory)?.kind === 'directory' ? files.list(directory) : [];
  return names.flatMap((name) => readRecord<T>(files, `${directory}/${name}`) ?? []).sort((a, b) => a.createdAt - b.createdAt);
}

function containerOf(record: ContainerRecord, kernel: Kernel, isShimAlive: boolean): nodeInside.Container {
  const { id, image, state, exitCode, reason, config } = record;
  const known = { id, image, name: config.metadata.name, attempt: config.metadata.attempt };
  if (state === 'CONTAINER_EXITED') return { ...known, state: 'exited', exit: { code: exitCode, reason } };
  if (!isShimAlive) return { ...known, state: 'exited' };
  if (state === 'CONTAINER_CREATED') return { ...known, state: 'created' };
  const process = kernel.process(record.pid);
  return { ...known, state: process === undefined ? 'exited' : process.state === 'stopped' ? 'frozen' : 'running' };
}

/** Lists the sandboxes by comparing containerd's records on disk with the process table. It needs a privileged process. */
export function inspectSandboxes({ files, kernel }: Process): nodeInside.Sandbox[] {
  const containers = recordsIn<ContainerRecord>(files, 'containers');
  return recordsIn<SandboxRecord>(files, 'sandboxes').map((sandbox) => {
    const { metadata, hostNetwork } = sandbox.config;
    const isShimAlive = hasLiveShim(kernel!, sandbox);
    return {
      namespace: metadata.namespace,
      name: metadata.name,
      isRunning: isShimAlive && sandbox.state === 'SANDBOX_READY',
      isOnHostNetwork: hostNetwork,
      ip: sandbox.ip,
      containers: containers
        .filter(({ podSandboxId }) => podSandboxId === sandbox.id)
        .map((each) => containerOf(each, kernel!, isShimAlive)),
    };
  });
}
