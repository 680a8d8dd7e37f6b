/** Lists and pulls the control plane's images, for `kubeadm config images` and the preflight checks. */
import type { cri } from '#contracts';
import { createRpcClient, RpcError, type Process } from '#host';
import { releaseOf, type Release } from '#releases';
import { imageOf, type ClusterConfiguration, type NodeConfiguration } from './configuration.ts';

const CRI_PORT: cri.Port = 10010;
const PULL_TIMEOUT_MS = 120_000;

/** Lists the images that a control plane node of the cluster needs. */
export const imageList = (kubeadm: Release, cluster: ClusterConfiguration): string[] =>
  [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
    ...(cluster.proxy?.disabled ? [] : ['kube-proxy']),
    ...(cluster.dns?.disabled ? [] : ['coredns']),
    'pause',
    ...(cluster.etcd.kind === 'local' ? ['etcd'] : []),
  ].map((name) => imageOf(cluster, name, kubeadm));

export type PullSettings = Pick<NodeConfiguration, 'imagePullPolicy' | 'imagePullSerial'>;

/** Pulls the images in `imageList` through the container runtime, and returns a message for each failure. */
export async function pullImages(
  process: Process,
  cluster: ClusterConfiguration,
  { imagePullPolicy, imagePullSerial = true }: PullSettings,
  onPulled?: (image: string) => Promise<void>,
): Promise<string[]> {
  if (imagePullPolicy === 'Never') return [];
  const runtime = createRpcClient(process.network, process.clock, '127.0.0.1', CRI_PORT);
  const failures: string[] = [];
  const pull = async (image: string): Promise<void> => {
    try {
      if (imagePullPolicy !== 'Always' && (await runtime.call<{ image?: cri.Image }>('Image/ImageStatus', { image })).image) return;
      await runtime.call('Image/PullImage', { image }, { timeoutMs: PULL_TIMEOUT_MS });
      await onPulled?.(image);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      failures.push(`failed to pull image ${image}: ${error.message}`);
    }
  };
  try {
    const images = imageList(releaseOf(process), cluster);
    if (imagePullSerial) for (const image of images) await pull(image);
    else await Promise.all(images.map(pull));
    return failures;
  } finally {
    runtime.close();
  }
}
