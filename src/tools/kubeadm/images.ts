/** `kubeadm config images list` and `pull`: the images of a control plane of one version. */
import type { cri } from '#contracts';
import { createRpcClient, RpcError, type Process } from '#host';
import { releaseNamed, releaseOf, type Release } from '#releases';
import { CommandError } from './command-error.ts';

const CRI_PORT: cri.Port = 10010;
const PULL_TIMEOUT_MS = 120_000;

/** Lists the images of a version. The tags of CoreDNS and pause depend on kubeadm's own release. */
export function imageList(kubeadm: Release, version: string, repository = 'registry.k8s.io'): string[] {
  const own = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
    (name) => `${repository}/${name}:${version}`,
  );
  return [
    ...own,
    `${repository}/${repository === 'registry.k8s.io' ? 'coredns/' : ''}coredns:${kubeadm.images.coredns}`,
    `${repository}/pause:${kubeadm.images.pause}`,
    `${repository}/etcd:${releaseNamed(version).images.etcd}`,
  ];
}

/** Has the machine's runtime fetch the images of a version, and tells each. Rejects with CommandError. */
export async function pullImages(process: Process, version: string, pulled: (image: string) => Promise<void> | undefined): Promise<void> {
  const runtime = createRpcClient(process.network, process.clock, '127.0.0.1', CRI_PORT);
  try {
    for (const image of imageList(releaseOf(process), version)) {
      await runtime.call('Image/PullImage', { image }, { timeoutMs: PULL_TIMEOUT_MS });
      await pulled(image);
    }
  } catch (error) {
    if (error instanceof RpcError) throw new CommandError(`failed to pull image: ${error.message}`);
    throw error;
  } finally {
    runtime.close();
  }
}
