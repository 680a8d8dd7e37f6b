/** Runs an image as a container, and reads its log. */
import type { cri } from '../../../src/kubernetes/contracts/index.ts';
import { containerConfig, sandboxConfig, type Bench } from '../node/containerd/machine.ts';

interface Started {
  readonly containerId: string;
  readonly ip: string;
  sh(command: string): Promise<string>;
  status(): Promise<cri.ContainerStatus>;
}

/** Starts a container of an image in a sandbox of its own, with a busybox beside it to ask from. */
export async function start(bench: Bench, name: string, image: string, more: Partial<cri.ContainerConfig> = {}): Promise<Started> {
  for (const wanted of [image, 'busybox:1.36']) await bench.call('Image/PullImage', { image: wanted });
  const { podSandboxId } = await bench.call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config: sandboxConfig(name) });
  const run = async (config: cri.ContainerConfig): Promise<string> => {
    const { containerId } = await bench.call<cri.ContainerReference>('Runtime/CreateContainer', { podSandboxId, config });
    await bench.call('Runtime/StartContainer', { containerId });
    return containerId;
  };
  const containerId = await run({ ...containerConfig('main', image), ...more });
  const helper = await run({ ...containerConfig('helper', 'busybox:1.36'), command: ['sleep', '3600'] });
  await bench.simulation.run(5);
  const { status } = await bench.call<{ status: cri.PodSandboxStatus }>('Runtime/PodSandboxStatus', { podSandboxId });
  return {
    containerId,
    ip: status.ip,
    async sh(command) {
      const request = { containerId: helper, command: ['sh', '-c', command], timeoutSeconds: 20 };
      const { stdout, stderr } = await bench.call<cri.ExecSyncResponse>('Runtime/ExecSync', request);
      return stdout + stderr;
    },
    status: async () => (await bench.call<{ status: cri.ContainerStatus }>('Runtime/ContainerStatus', { containerId })).status,
  };
}

export const logOf = async (bench: Bench, { status }: Started): Promise<string> =>
  bench.machine.files
    .readText((await status()).logPath)
    .split('\n')
    .map((line) => line.split(' ').slice(3).join(' '))
    .join('\n');
