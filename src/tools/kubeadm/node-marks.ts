/** Adds kubeadm's labels, taints and annotations to a Node after it has registered. */
import { resources, type RestClient } from '#client';
import type { Release } from '#releases';
import { CONTROL_PLANE_ROLE } from '#releases';
import type { NodeConfiguration } from './configuration.ts';

/** The annotation in which kubeadm records a node's CRI socket. Releases that write instance-config.yaml don't set it. */
export const SOCKET_ANNOTATION = 'kubeadm.alpha.kubernetes.io/cri-socket';
const runtimeSocketAnnotation = Object.freeze({ [SOCKET_ANNOTATION]: 'unix:///var/run/containerd/containerd.sock' });

type Taints = NonNullable<NodeConfiguration['taints']>;

export const controlPlaneTaints = (node?: NodeConfiguration): Taints => node?.taints ?? [{ effect: 'NoSchedule', key: CONTROL_PLANE_ROLE }];

/** The patch that the mark-control-plane phase applies to a Node. */
const markControlPlanePatch = (kubeadm: Release, taints = controlPlaneTaints()) => ({
  metadata: {
    ...(!kubeadm.has('kubeadmInstanceConfig') && { annotations: runtimeSocketAnnotation }),
    labels: { [CONTROL_PLANE_ROLE]: '', 'node.kubernetes.io/exclude-from-external-load-balancers': '' },
  },
  spec: { taints },
});

/** Labels a control plane node and replaces its taints with these or the default one. Rejects with NotFound until the node has registered. */
export async function markControlPlane(client: RestClient, nodeName: string, kubeadm: Release, taints?: Taints): Promise<void> {
  await client.patch(resources.nodes, nodeName, undefined, 'strategic', markControlPlanePatch(kubeadm, taints));
}

/** Marks the Node like `markControlPlane`, and keeps its other taints, such as the one for a node that isn't ready. */
export async function addControlPlaneMarks(client: RestClient, nodeName: string, kubeadm: Release, taints: Taints): Promise<void> {
  const node = await client.get(resources.nodes, nodeName);
  const { metadata, spec } = markControlPlanePatch(kubeadm, taints);
  const others = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => !spec.taints.some((own) => own.key === key && own.effect === effect),
  );
  await client.patch(resources.nodes, nodeName, undefined, 'strategic', {
    metadata: { ...metadata, resourceVersion: node.metadata.resourceVersion },
    spec: { taints: [...spec.taints, ...others] },
  });
}

/** Annotates a worker Node with its CRI socket, if this release does that. Rejects with NotFound until the node has registered. */
export async function markWorker(client: RestClient, nodeName: string, kubeadm: Release): Promise<void> {
  if (kubeadm.has('kubeadmInstanceConfig')) await client.get(resources.nodes, nodeName);
  else await client.patch(resources.nodes, nodeName, undefined, 'merge', { metadata: { annotations: runtimeSocketAnnotation } });
}
