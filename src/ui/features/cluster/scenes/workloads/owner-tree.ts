/** Arranges workloads and pods by their owner references, and compares each workload's desired and current state. It's pure. */
import type { LabelSelector, Condition } from '#apimachinery';
import { isPodTerminal, managersOf } from '#rules';
import { podStatusLabel, podTone, type PodObject, type KubeObject } from '#diagnoses';

export const WORKLOAD_PATHS = {
  Deployment: '/apis/apps/v1/deployments',
  ReplicaSet: '/apis/apps/v1/replicasets',
  StatefulSet: '/apis/apps/v1/statefulsets',
  DaemonSet: '/apis/apps/v1/daemonsets',
  CronJob: '/apis/batch/v1/cronjobs',
  Job: '/apis/batch/v1/jobs',
  ReplicationController: '/api/v1/replicationcontrollers',
} as const;

/** Up to this many pods of an owner are drawn one by one. */
const PODS_MAX = 4;

export interface Workload extends KubeObject {
  readonly metadata: KubeObject['metadata'] & {
    readonly managedFields?: readonly {
      readonly manager?: string;
      readonly subresource?: string;
      readonly time?: string;
      readonly fieldsV1?: object;
    }[];
  };
  readonly spec?: {
    readonly selector?: LabelSelector;
    readonly replicas?: number;
    readonly completions?: number;
    readonly schedule?: string;
    readonly paused?: boolean;
    readonly suspend?: boolean;
    readonly volumeClaimTemplates?: readonly KubeObject[];
    readonly template?: Pick<PodObject, 'spec'>;
  };
  readonly status?: { readonly conditions?: readonly Condition[] } & Readonly<
    Partial<
      Record<
        | 'observedGeneration'
        | 'readyReplicas'
        | 'desiredNumberScheduled'
        | 'updatedNumberScheduled'
        | 'updatedReplicas'
        | 'succeeded'
        | 'failed',
        number
      >
    >
  >;
}

export type CustomObject = KubeObject & { readonly spec?: unknown; readonly status?: unknown };
type Lists<T> = readonly (readonly [kind: string, objects: readonly T[]])[];

export interface Owner {
  /** `namespace/Kind/name`. */
  readonly key: string;
  readonly kind: string;
  readonly object: Workload;
  /** Set for a kind that no built-in controller manages. Its spec and status may hold anything, so `object` has only its metadata. */
  readonly custom?: CustomObject;
  /** The workloads that this one owns, oldest first. */
  readonly children: Owner[];
  readonly pods: PodObject[];
}

export type Counts = Partial<Record<'desired' | 'current' | 'updated' | 'ready' | 'active' | 'succeeded' | 'failed', number>>;

export const revisionOf = ({ object }: Owner): string | undefined => object.metadata.annotations?.['deployment.kubernetes.io/revision'];
const createdMs = ({ object }: Owner): number => Date.parse(object.metadata.creationTimestamp ?? '') || 0;
const editedMs = (owner: Owner): number =>
  Math.max(
    createdMs(owner),
    ...(owner.custom ? owner.children.map(editedMs) : []),
    ...(owner.object.metadata.managedFields ?? []).flatMap(({ subresource, time }) =>
      time && subresource !== 'status' ? Date.parse(time) : [],
    ),
  );
export const podsOf = ({ pods, children }: Owner): PodObject[] => [...pods, ...children.flatMap(podsOf)];

export const descendantsOf = (owner: Owner): Owner[] => [owner, ...owner.children.flatMap(descendantsOf)];

/** Returns an object's references to custom owners: those that aren't a built-in workload or a Node, which owns mirror pods. */
const customReferences = ({ metadata }: KubeObject): NonNullable<KubeObject['metadata']['ownerReferences']> =>
  (metadata.ownerReferences ?? []).filter(
    ({ apiVersion, kind }) => apiVersion?.includes('.') || !(kind in WORKLOAD_PATHS || kind === 'Node'),
  );

/** Returns the field manager that set an object's owner references. */
export const ownerReferenceManagerOf = (object: Pick<Workload, 'metadata'>): string | undefined =>
  managersOf(object, 'metadata.ownerReferences')[0];

/**
 * Returns the objects without an owner, most recently edited first and bare pods last. A custom owner that isn't in `customLists` is
 * reconstructed from owner references.
 */
export function rootsOf(lists: Lists<Workload>, pods: readonly PodObject[], customLists: Lists<CustomObject> = []): Owner[] {
  const create = (kind: string, object: Workload): Owner => ({
    key: `${object.metadata.namespace ?? ''}/${kind}/${object.metadata.name}`,
    kind,
    object,
    children: [],
    pods: [],
  });
  const createCustom = (kind: string, custom: CustomObject): Owner => ({ ...create(kind, { metadata: custom.metadata }), custom });
  const listed = [
    ...lists.flatMap(([kind, objects]) => objects.map((object) => create(kind, object))),
    ...customLists.flatMap(([kind, objects]) => objects.map((object) => createCustom(kind, object))),
  ];
  const byUid = new Map(listed.map((owner) => [owner.object.metadata.uid, owner]));
  for (const owned of [...listed.map(({ object }) => object), ...pods])
    for (const { kind, name, uid = '' } of customReferences(owned))
      if (!byUid.has(uid)) byUid.set(uid, createCustom(kind, { metadata: { name, uid, namespace: owned.metadata.namespace ?? '' } }));
  const all = [...byUid.values()];
  const ownerOf = ({ metadata }: KubeObject): Owner | undefined => metadata.ownerReferences?.map(({ uid }) => byUid.get(uid)).find(Boolean);
  const roots: Owner[] = [];
  for (const each of all.sort((a, b) => Number(revisionOf(a) ?? 0) - Number(revisionOf(b) ?? 0) || createdMs(a) - createdMs(b)))
    (ownerOf(each.object)?.children ?? roots).push(each);
  for (const pod of pods) {
    const owner = ownerOf(pod);
    if (owner) owner.pods.push(pod);
    else roots.push({ ...create('Pod', { metadata: pod.metadata }), pods: [pod] });
  }
  return roots.reverse().sort((a, b) => Number(a.kind === 'Pod') - Number(b.kind === 'Pod') || editedMs(b) - editedMs(a));
}

/**
 * Returns an owner's replica counts. `current`, `active` and `ready` count the pods themselves, because the owner's status is stale if its
 * controller is down.
 */
export function countsOf(owner: Owner): Counts {
  if (owner.custom) return {};
  const { spec = {}, status = {} } = owner.object;
  const live = podsOf(owner).filter((pod) => !pod.metadata.deletionTimestamp && !isPodTerminal(pod));
  if (owner.kind === 'CronJob' || owner.kind === 'Pod') return { active: live.length };
  if (owner.kind === 'Job')
    return { desired: spec.completions ?? 1, active: live.length, succeeded: status.succeeded ?? 0, failed: status.failed ?? 0 };
  return {
    desired: spec.replicas ?? status.desiredNumberScheduled ?? 0,
    current: live.length,
    ...(!owner.kind.startsWith('Replica') && {
      updated: Math.min(live.length, status.updatedReplicas ?? status.updatedNumberScheduled ?? 0),
    }),
    ready: live.filter((pod) => podTone(pod) === 'ready').length,
  };
}

export function differsFromDesired(owner: Owner): boolean {
  if (owner.custom) return owner.children.some(differsFromDesired) || owner.pods.some((pod) => !['ready', 'done'].includes(podTone(pod)));
  const { metadata, status } = owner.object;
  const { desired = 0, current, updated = desired, ready, succeeded = desired } = countsOf(owner);
  if (current === undefined) return succeeded < desired;
  return status?.observedGeneration !== metadata.generation || [current, updated, ready].some((count) => count !== desired);
}

/** Groups pods into boxes. Beyond `PODS_MAX` pods, those with the same status share a box, but one or two failing pods keep their own. */
export function podGroups(pods: readonly PodObject[]): PodObject[][] {
  if (pods.length <= PODS_MAX) return pods.map((pod) => [pod]);
  const groups: Record<string, PodObject[]> = {};
  for (const pod of pods) (groups[`${podStatusLabel(pod)} ${podTone(pod)}`] ??= []).push(pod);
  return Object.values(groups).flatMap((group) =>
    podTone(group[0]!) === 'bad' && group.length <= 2 ? group.map((pod) => [pod]) : [group],
  );
}
