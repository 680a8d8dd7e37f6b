/** Reads the cluster's configuration and each node's component versions for an upgrade. */
import type { Pod } from '#api';
import { resources, type RestClient } from '#client';
import type { ClusterConfiguration } from '../configuration.ts';
import { parseClusterConfiguration } from '../configuration-file.ts';
import type { Waiter } from '../waiter.ts';

/** The static pods whose image tag is the cluster's Kubernetes version (unlike etcd's), in upgrade order. */
export const CONTROL_PLANE_COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/** Returns an image's tag. */
export const versionOfImage = (image = ''): string => image.slice(image.lastIndexOf(':') + 1);

export interface ComponentVersion {
  readonly component: string;
  readonly node: string;
  readonly version: string;
}

/** The configuration in the ConfigMap kubeadm-config. */
export async function readConfiguration(client: RestClient, timeoutMs?: number): Promise<ClusterConfiguration> {
  const { data } = await client.get(resources.configmaps, 'kubeadm-config', 'kube-system', { timeoutMs });
  return parseClusterConfiguration(data?.['ClusterConfiguration'] ?? '');
}

export const FETCH_FAILURE = 'unable to fetch the kubeadm-config ConfigMap';

/** Like `readConfiguration`, but retries after any error of the request. Rejects with CommandError. */
export const awaitConfiguration = (waiter: Waiter, client: RestClient): Promise<ClusterConfiguration> =>
  waiter.until({ limit: 'kubernetesAPICall', failure: 'failed to get config map' }, () => readConfiguration(client));

/** Versions of the static pods with the label `tier=control-plane`. */
export async function controlPlaneVersions(client: RestClient): Promise<ComponentVersion[]> {
  const { items } = await client.list(resources.pods, { namespace: 'kube-system', labelSelector: 'tier=control-plane' });
  return (items as Pod[]).map(({ metadata, spec }) => ({
    component: metadata.labels?.['component'] ?? '',
    node: spec?.nodeName ?? '',
    version: versionOfImage(spec?.containers[0]?.image),
  }));
}
