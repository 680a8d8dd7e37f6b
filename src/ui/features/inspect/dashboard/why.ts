/** Why an object is as it is: the chain of causes in words, each with what it leads to. Pure. */
import { eventsOf } from '../../../model/failures/messages.ts';
import { explainObject } from '../../../model/failures/object.ts';
import { explainPod } from '../../../model/failures/pod.ts';
import { failureTexts } from '../../../i18n/en/failures.ts';
import { objectTexts } from '../../../i18n/en/dashboard-objects.ts';
import { isMirrorPod, podStatusLabel, podTone, type EventObject, type NodeObject, type PodObject } from '../../../model/objects.ts';
import type { ShownObject } from './context.ts';

/** One link of the chain. */
export interface Cause {
  /** The sentence, with the name of the object that it leads to where it belongs. */
  readonly sentence: (name: string) => string;
  /** It explains a failure, and has `code` between backticks. */
  readonly isFailure?: boolean;
  /** The object that the sentence names. */
  readonly to?: { readonly kind: string; readonly name: string; readonly namespace?: string };
}

interface ManagedField {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
  readonly time?: string;
}

/** Of the pods that hold their owner back; the others are in its table. */
const PODS_SHOWN = 3;

const fieldsOf = ({ metadata }: { readonly metadata: object }): readonly ManagedField[] =>
  (metadata as { readonly managedFields?: readonly ManagedField[] }).managedFields ?? [];

const failure = (text: string): Cause => ({ sentence: () => text, isFailure: true });

/** How a pod got its node, and which readiness probes it passes. */
function podCauses(pod: PodObject): readonly Cause[] {
  const texts = objectTexts().why;
  const { nodeName, containers } = pod.spec;
  if (!nodeName) return [];
  // Whoever creates a pod with a nodeName is recorded as that field's manager. The scheduler's binding isn't.
  const isScheduled = !JSON.stringify(fieldsOf(pod)).includes('"f:nodeName"');
  const passing = containers.filter(
    ({ name, readinessProbe }) => readinessProbe && pod.status?.containerStatuses?.some((each) => each.name === name && each.ready),
  );
  return [
    { sentence: isMirrorPod(pod) ? texts.static : isScheduled ? texts.placed : texts.bound, to: { kind: 'Node', name: nodeName } },
    ...passing.map(({ name }) => ({ sentence: () => texts.probed(name) })),
  ];
}

/** Who wrote it last, as the API server keeps it: not its status, which others report. */
function lastWriter(object: ShownObject['object']): readonly Cause[] {
  const newest = fieldsOf(object)
    .filter(({ subresource }) => subresource !== 'status')
    .sort((a, b) => ((a.time ?? '') < (b.time ?? '') ? 1 : -1))[0];
  const { manager, time = '' } = newest ?? {};
  return manager ? [{ sentence: () => objectTexts().why.lastWriter(manager, time.slice(11, 19)) }] : [];
}

/** The pods that aren't ready. Replicas usually fail for the same reason, so only the first is explained. */
function unreadyPods(pods: readonly PodObject[], events: readonly EventObject[], nodes: readonly NodeObject[]): readonly Cause[] {
  const unready = pods.filter((pod) => ['bad', 'waiting'].includes(podTone(pod))).slice(0, PODS_SHOWN);
  return unready.flatMap((pod, at) => [
    {
      sentence: (name: string) => objectTexts().why.notReady(name, podStatusLabel(pod)),
      to: { kind: 'Pod', name: pod.metadata.name, namespace: pod.metadata.namespace },
    },
    ...(at === 0 ? explainPod(pod, events, nodes).map(failure) : []),
  ]);
}

/** What's wrong with an object or its pods. */
function problemsOf(
  { resource, object }: ShownObject,
  events: readonly EventObject[],
  pods: readonly PodObject[],
  nodes: readonly NodeObject[],
): readonly Cause[] {
  if (resource.kind === 'Pod') return explainPod(object as unknown as PodObject, events, nodes).map(failure);
  const selectsNothing = resource.kind === 'Service' && object.spec?.selector !== undefined && pods.length === 0;
  return [
    ...explainObject(object.status, eventsOf(events, object.metadata.uid)).map(failure),
    ...(selectsNothing ? [failure(failureTexts().object.noPods)] : []),
    ...unreadyPods(pods, events, nodes),
  ];
}

/** What's wrong with it, who owns it and its `owner`, and who changed it last. `events` include those of its `pods`. */
export function causesOf(
  shown: ShownObject,
  events: readonly EventObject[],
  pods: readonly PodObject[] = [],
  owner?: ShownObject['object'],
  nodes: readonly NodeObject[] = [],
): readonly Cause[] {
  const texts = objectTexts().why;
  const { resource, object } = shown;
  const owners = [
    ...(object.metadata.ownerReferences ?? []).map((to) => ({ sentence: texts.owner, to })),
    ...(owner?.metadata.ownerReferences ?? []).map((to) => ({ sentence: texts.ownersOwner, to })),
  ];
  const { deletionTimestamp, finalizers = [] } = object.metadata as { deletionTimestamp?: string; finalizers?: readonly string[] };
  const held = deletionTimestamp && finalizers.length > 0 ? [{ sentence: () => texts.held(finalizers.join(', ')) }] : [];
  const placement = resource.kind === 'Pod' ? podCauses(object as unknown as PodObject) : [];
  return [...problemsOf(shown, events, pods, nodes), ...held, ...owners, ...placement, ...lastWriter(object)];
}
