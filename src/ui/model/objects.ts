/** Minimal types and helpers for the API object fields that the UI reads. */
import { isCrashLooping, SIMULATED_CONDITION, type Simulation } from '#apimachinery';

export interface KubeObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly generation?: number;
    readonly finalizers?: readonly string[];
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly {
      readonly apiVersion?: string;
      readonly kind: string;
      readonly name: string;
      readonly uid?: string;
    }[];
  };
}

export interface Condition {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason?: string;
  readonly message?: string;
}

interface ContainerState {
  readonly waiting?: { readonly reason?: string; readonly message?: string };
  readonly running?: { readonly startedAt?: string };
  readonly terminated?: {
    readonly exitCode: number;
    readonly reason?: string;
    readonly message?: string;
    readonly signal?: number;
    readonly startedAt?: string;
  };
}

export interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly started?: boolean;
  readonly restartCount: number;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

export interface ContainerSpec {
  readonly name: string;
  readonly image?: string;
  readonly restartPolicy?: string;
  readonly resources?: { readonly limits?: Readonly<Record<string, string>>; readonly requests?: Readonly<Record<string, string>> };
  readonly ports?: readonly { readonly name?: string; readonly containerPort: number; readonly protocol?: string }[];
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly startupProbe?: Probe;
}

interface Probe {
  readonly httpGet?: { readonly path?: string; readonly port: number | string };
  readonly tcpSocket?: { readonly port: number | string };
  readonly grpc?: { readonly port: number };
  readonly exec?: { readonly command?: readonly string[] };
}

export interface NodeRequirement {
  readonly key: string;
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist' | 'Gt' | 'Lt';
  readonly values?: readonly string[];
}

interface NodeAffinity {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: {
    readonly nodeSelectorTerms: readonly Partial<Record<'matchExpressions' | 'matchFields', readonly NodeRequirement[]>>[];
  };
}

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

export interface PodObject extends KubeObject {
  readonly spec: {
    readonly nodeName?: string;
    readonly schedulerName?: string;
    readonly schedulingGates?: readonly object[];
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly affinity?: { readonly nodeAffinity?: NodeAffinity };
    readonly overhead?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly (Partial<Taint> & { readonly operator?: string })[];
    readonly restartPolicy?: string;
    readonly resources?: ContainerSpec['resources'];
    readonly volumes?: readonly {
      readonly name: string;
      readonly image?: object;
      readonly persistentVolumeClaim?: { readonly claimName: string };
    }[];
    readonly containers: readonly ContainerSpec[];
    readonly initContainers?: readonly ContainerSpec[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly reason?: string;
    readonly podIP?: string;
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
  };
}

export interface NodeObject extends KubeObject {
  readonly spec?: { readonly unschedulable?: boolean; readonly taints?: readonly Taint[] };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly allocatable?: Readonly<Record<string, string>>;
    readonly nodeInfo?: { readonly kubeletVersion?: string };
  };
}

export interface EventObject extends KubeObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly kind?: string; readonly name?: string; readonly uid?: string; readonly fieldPath?: string };
  readonly count?: number;
  readonly lastTimestamp?: string;
  readonly eventTime?: string;
}

/** `namespace/name`, or the name alone for cluster-wide objects. */
export function keyOf({ metadata }: KubeObject): string {
  return metadata.namespace ? `${metadata.namespace}/${metadata.name}` : metadata.name;
}

/** Returns the `known` keys that no longer belong to an object. */
export function goneKeys(known: Iterable<string>, objects: readonly KubeObject[]): string[] {
  const present = new Set(objects.map(keyOf));
  return [...known].filter((key) => !present.has(key));
}

/** Returns a pod's STATUS as `kubectl get` shows it. */
export function podStatusLabel(pod: PodObject): string {
  if (pod.metadata.deletionTimestamp) return pod.status?.reason === 'NodeLost' ? 'Unknown' : 'Terminating';
  const init = (pod.status?.initContainerStatuses ?? [])
    .map(({ state }) => state?.waiting?.reason ?? (state?.terminated?.exitCode ? state.terminated.reason : undefined))
    .find((reason) => reason && reason !== 'PodInitializing');
  // Ignore init containers once an app container has ended. Sidecars are stopped then, so their exit codes say nothing about the pod.
  if (init && !pod.status?.containerStatuses?.some(({ state }) => state?.terminated)) return `Init:${init}`;
  const reasons = (pod.status?.containerStatuses ?? []).flatMap(({ state }) => {
    if (state?.waiting?.reason) return [state.waiting.reason];
    const ended = state?.terminated;
    return ended ? [ended.reason ?? (ended.signal ? `Signal:${ended.signal}` : `ExitCode:${ended.exitCode}`)] : [];
  });
  const running = (pod.status?.containerStatuses ?? []).some(({ state, ready }) => state?.running && ready);
  const reason = reasons[0];
  if (reason === 'Completed' && running) return conditionHolds(pod.status?.conditions, 'Ready') ? 'Running' : 'NotReady';
  return reason ?? pod.status?.reason ?? pod.status?.phase ?? 'Unknown';
}

/** Returns the valid conditions in a list. A custom resource's status may hold anything. */
export const conditionsIn = (list: unknown): readonly Condition[] =>
  Array.isArray(list) ? list.filter((each) => typeof each?.type === 'string') : [];

export const hasEnded = ({ status }: PodObject): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

export function conditionHolds(conditions: readonly Condition[] | undefined, type: string): boolean {
  return conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false;
}

/**
 * Whether a pod runs simulated images: `unchecked` if the lab doesn't know one of them, `checked` if it knows all, and undefined if none is
 * simulated.
 */
export function podSimulation(pod: PodObject | undefined): Simulation | undefined {
  const condition = pod?.status?.conditions?.find(({ type }) => type === SIMULATED_CONDITION);
  return condition && (condition.reason === 'KnownImage' ? 'checked' : 'unchecked');
}

/** Taints that `nodeStatusLabels` leaves out, because a node's role or status already implies them. */
const EXPLAINED_TAINTS =
  /^node(-role)?\.kubernetes\.io\/(control-plane|unschedulable|not-ready|unreachable|\w+-pressure|network-unavailable)$/;

/** Lists a node's problems, cordon and taints in kubectl's terms. It's empty for a healthy, schedulable node. */
export function nodeStatusLabels({ spec, status }: NodeObject): readonly string[] {
  const conditions = status?.conditions ?? [];
  const ready = conditions.find(({ type }) => type === 'Ready');
  return [
    ...(ready && ready.status !== 'True' ? ['NotReady'] : []),
    ...(spec?.unschedulable ? ['SchedulingDisabled'] : []),
    ...conditions.filter(({ type, status: holds }) => /Pressure$/.test(type) && holds === 'True').map(({ type }) => type),
    ...(spec?.taints ?? []).filter(({ key }) => !EXPLAINED_TAINTS.test(key)).map(({ key, effect }) => `${key}:${effect}`),
  ];
}

/** A pod's overall health. `bad` needs attention, and `done` has completed successfully. */
export type PodTone = 'ready' | 'waiting' | 'bad' | 'done';

export function podTone(pod: PodObject): PodTone {
  const status = podStatusLabel(pod);
  if (/BackOff|Err|Failed|Unknown|OOMKilled|Evicted/.test(status)) return 'bad';
  const { initContainerStatuses = [], containerStatuses = [], phase } = pod.status ?? {};
  if (status !== 'Terminating' && [...initContainerStatuses, ...containerStatuses].some((each) => isCrashLooping(pod, each))) return 'bad';
  if ((status === 'Completed' && phase !== 'Running') || status === 'Succeeded') return 'done';
  return conditionHolds(pod.status?.conditions, 'Ready') ? 'ready' : 'waiting';
}

/** Returns the READY column, such as `1/2`. */
export function readyText(pod: PodObject): string {
  const ready = (pod.status?.containerStatuses ?? []).filter((status) => status.ready).length;
  return `${ready}/${pod.spec.containers.length}`;
}

/** Whether this is the mirror pod of a static pod, which the map already shows as a component. */
export function isMirrorPod({ metadata }: PodObject): boolean {
  return metadata.annotations !== undefined && 'kubernetes.io/config.mirror' in metadata.annotations;
}

/** The suffix of a Deployment's ReplicaSet. Kubernetes encodes the hash without vowels, 0, 1 and 3, so a word doesn't match. */
const TEMPLATE_HASH = /-[bcdfghjklmnpqrstvwxz24-9]{6,10}$/;

/** Returns the name of a pod's workload, without a ReplicaSet's hash suffix. For a mirror pod or a pod without an owner, its own name. */
export function workloadNameOf({ metadata }: PodObject): string {
  const owner = metadata.ownerReferences?.[0];
  if (!owner || owner.kind === 'Node') return metadata.name;
  return owner.kind === 'ReplicaSet' ? owner.name.replace(TEMPLATE_HASH, '') : owner.name;
}
