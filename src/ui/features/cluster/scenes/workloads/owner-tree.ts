/** Arranges workloads and pods by their owner references, and compares each one's desired state with its current state. It's pure. */
import { podTone, podStatusLabel, type PodObject, type KubeObject, type Condition, hasEnded } from '../../../../model/objects.ts';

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
    readonly generation?: number;
    readonly managedFields?: readonly { readonly subresource?: string; readonly time?: string }[];
  };
  readonly spec?: {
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
        'observedGeneration' | 'desiredNumberScheduled' | 'updatedNumberScheduled' | 'updatedReplicas' | 'succeeded' | 'failed',
        number
      >
    >
  >;
}

export interface Owner {
  /** It's `namespace/Kind/name`. */
  readonly key: string;
  readonly kind: string;
  readonly object: Workload;
  /** The oldest comes first. */
  readonly children: Owner[];
  readonly pods: PodObject[];
}

export type Counts = Partial<Record<'desired' | 'current' | 'updated' | 'ready' | 'active' | 'succeeded' | 'failed', number>>;

export const revisionOf = ({ object }: Owner): string | undefined => object.metadata.annotations?.['deployment.kubernetes.io/revision'];
const createdMs = ({ object }: Owner): number => Date.parse(object.metadata.creationTimestamp ?? '');
const editedMs = (owner: Owner): number =>
  Math.max(
    createdMs(owner),
    ...(owner.object.metadata.managedFields ?? []).flatMap(({ subresource, time }) =>
      time && subresource !== 'status' ? Date.parse(time) : [],
    ),
  );
export const podsOf = ({ pods, children }: Owner): PodObject[] => [...pods, ...children.flatMap(podsOf)];

/** Returns what no other workload owns, with the most recently edited first. Pods without an owner come last. */
export function rootsOf(lists: readonly (readonly [kind: string, objects: readonly Workload[]])[], pods: readonly PodObject[]): Owner[] {
  const create = (kind: string, object: Workload): Owner => ({
    key: `${object.metadata.namespace}/${kind}/${object.metadata.name}`,
    kind,
    object,
    children: [],
    pods: [],
  });
  const all = lists.flatMap(([kind, objects]) => objects.map((object) => create(kind, object)));
  const byUid = new Map(all.map((owner) => [owner.object.metadata.uid, owner]));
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

/** `current`, `active` and `ready` count the pods themselves, because a status is only as fresh as its controller. */
export function countsOf(owner: Owner): Counts {
  const { spec = {}, status = {} } = owner.object;
  const live = podsOf(owner).filter((pod) => !pod.metadata.deletionTimestamp && !hasEnded(pod));
  if (owner.kind === 'CronJob' || owner.kind === 'Pod') return { active: live.length };
  if (owner.kind === 'Job')
    return { desired: spec.completions ?? 1, active: live.length, succeeded: status.succeeded ?? 0, failed: status.failed ?? 0 };
  return {
    desired: spec.replicas ?? status.desiredNumberScheduled ?? 0,
    current: live.length,
    ...(!owner.kind.startsWith('Replica') && { updated: status.updatedReplicas ?? status.updatedNumberScheduled ?? 0 }),
    ready: live.filter((pod) => podTone(pod) === 'ready').length,
  };
}

export function hasGap(owner: Owner): boolean {
  const { metadata, status } = owner.object;
  const { desired = 0, current, updated = desired, ready, succeeded = desired } = countsOf(owner);
  if (current === undefined) return succeeded < desired;
  return status?.observedGeneration !== metadata.generation || [current, updated, ready].some((count) => count !== desired);
}

/** Beyond a few pods, healthy ones share a box, and so do many with the same trouble. */
export function podGroups(pods: readonly PodObject[]): PodObject[][] {
  if (pods.length <= PODS_MAX) return pods.map((pod) => [pod]);
  const groups: Record<string, PodObject[]> = {};
  for (const pod of pods) (groups[`${podStatusLabel(pod)} ${podTone(pod)}`] ??= []).push(pod);
  return Object.values(groups).flatMap((group) =>
    podTone(group[0]!) === 'bad' && group.length <= 2 ? group.map((pod) => [pod]) : [group],
  );
}
