/**
 * Finds the selector of a pod's controller, for the default topology spreading. The real scheduler always watches all three kinds. Here the
 * watch of a StatefulSet or ReplicationController starts with its first pod, because most clusters have none.
 */
import type { Pod } from '#api';
import { controllerOf, type KubeObject, type LabelSelector } from '#apimachinery';
import { resources, type Informer, type InformerFactory, type Resource } from '#client';

type Owner = KubeObject & { readonly spec?: { readonly selector?: object } };

const OWNERS = [resources.replicasets, resources.statefulsets, resources.replicationcontrollers] as readonly Resource<Owner>[];

/** Returns the informer that has the pod's controller, and starts it if necessary. */
export function ownersOf(informers: InformerFactory, pod: Pod): Informer<Owner> | undefined {
  const resource = OWNERS.find(({ kind }) => kind === controllerOf(pod)?.kind);
  return resource && informers.informer(resource);
}

export function ownerSelectorOf(informers: InformerFactory, pod: Pod): LabelSelector | undefined {
  const owner = controllerOf(pod);
  const selector = owner && ownersOf(informers, pod)?.lister.get(`${pod.metadata.namespace}/${owner.name}`)?.spec?.selector;
  if (!selector) return undefined;
  return owner.kind === 'ReplicationController' ? { matchLabels: selector as Record<string, string> } : selector;
}
