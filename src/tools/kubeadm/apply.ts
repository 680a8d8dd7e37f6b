/** The effects of kubeadm's phases: files written to a machine, marks on its Node. Safe to do again. */
import { resources, type RestClient } from '#client';
import type { Files } from '#host';
import type { Release } from '#releases';
import { markControlPlanePatch, runtimeSocketAnnotation } from './bootstrap-objects.ts';
import type { GeneratedFile } from './configuration.ts';

/** Writes generated files with their parents. */
export function writeFiles(files: Files, generated: readonly GeneratedFile[]): void {
  for (const { path, content, mode, linkTo } of generated) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    if (linkTo === undefined) files.write(path, content, { mode });
    else {
      if (files.stat(path, { follow: false })) files.remove(path);
      files.symlink(linkTo, path);
    }
  }
}

/** Labels and taints the Node of a control plane. Rejects with NotFound while it has not registered. */
export async function markControlPlane(client: RestClient, nodeName: string, kubeadm: Release): Promise<void> {
  await client.patch(resources.nodes, nodeName, undefined, 'strategic', markControlPlanePatch(kubeadm));
}

/** Marks the Node like `markControlPlane`, and keeps its other taints, such as the one for a node that isn't ready. */
export async function addControlPlaneMarks(client: RestClient, nodeName: string, kubeadm: Release): Promise<void> {
  const node = await client.get(resources.nodes, nodeName);
  const { metadata, spec } = markControlPlanePatch(kubeadm);
  const others = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => !spec.taints.some((own) => own.key === key && own.effect === effect),
  );
  await client.patch(resources.nodes, nodeName, undefined, 'strategic', {
    metadata: { ...metadata, resourceVersion: node.metadata.resourceVersion },
    spec: { taints: [...spec.taints, ...others] },
  });
}

/** Notes the runtime's socket on the Node of a worker, if this release does that. Rejects with NotFound while it has not registered. */
export async function markWorker(client: RestClient, nodeName: string, kubeadm: Release): Promise<void> {
  if (kubeadm.has('kubeadmInstanceConfig')) await client.get(resources.nodes, nodeName);
  else await client.patch(resources.nodes, nodeName, undefined, 'merge', { metadata: { annotations: runtimeSocketAnnotation } });
}
