/** Says where an object comes from: its owners, how a pod got its node, and who changed it last. Pure. */
import { isManagedField } from '#rules';
import { objectTexts } from '#texts/en/dashboard-objects.ts';
import { isMirrorPod, type PodObject } from '#diagnoses';
import type { ShownObject } from './context.ts';

export interface Cause {
  /** Builds the sentence around the linked object's name. */
  readonly sentence: (name: string) => string;
  /** The object that the sentence names. */
  readonly to?: { readonly kind: string; readonly name: string; readonly namespace?: string };
}

interface ManagedField {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
  readonly time?: string;
}

const fieldsOf = ({ metadata }: { readonly metadata: object }): readonly ManagedField[] =>
  (metadata as { readonly managedFields?: readonly ManagedField[] }).managedFields ?? [];

/** How a pod got its node, and which readiness probes it passes. */
function podCauses(pod: PodObject): readonly Cause[] {
  const texts = objectTexts().why;
  const { nodeName, containers } = pod.spec;
  if (!nodeName) return [];
  // A client that creates a pod with a nodeName becomes that field's manager. The scheduler's binding records no manager.
  const isScheduled = !isManagedField(pod, 'spec.nodeName');
  const passing = containers.filter(
    ({ name, readinessProbe }) => readinessProbe && pod.status?.containerStatuses?.some((each) => each.name === name && each.ready),
  );
  return [
    { sentence: isMirrorPod(pod) ? texts.static : isScheduled ? texts.placed : texts.bound, to: { kind: 'Node', name: nodeName } },
    ...passing.map(({ name }) => ({ sentence: () => texts.probed(name) })),
  ];
}

/** Names the object's latest field manager, ignoring status updates. */
function lastWriter(object: ShownObject['object']): readonly Cause[] {
  const newest = fieldsOf(object)
    .filter(({ subresource }) => subresource !== 'status')
    .sort((a, b) => ((a.time ?? '') < (b.time ?? '') ? 1 : -1))[0];
  const { manager, time = '' } = newest ?? {};
  return manager ? [{ sentence: () => objectTexts().why.lastWriter(manager, time.slice(11, 19)) }] : [];
}

export function originsOf(shown: ShownObject, owner?: ShownObject['object']): readonly Cause[] {
  const texts = objectTexts().why;
  const { resource, object } = shown;
  const owners = [
    ...(object.metadata.ownerReferences ?? []).map((to) => ({ sentence: texts.owner, to })),
    ...(owner?.metadata.ownerReferences ?? []).map((to) => ({ sentence: texts.ownersOwner, to })),
  ];
  const placement = resource.kind === 'Pod' ? podCauses(object as unknown as PodObject) : [];
  return [...owners, ...placement, ...lastWriter(object)];
}
