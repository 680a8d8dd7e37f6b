/** Builds this machine's Node object and its status: capacity, addresses, conditions and images. Pure. */
import type { Node, NodeCondition, NodeStatus } from '#api';
import { canonicalQuantity, formatTime } from '#apimachinery';
import type { cri } from '#contracts';
import { systemUuidOf, type MachineFacts } from '#host';
import type { KubeletSettings } from './configuration.ts';

/** The input for one status report. */
export interface NodeObservation {
  readonly nowMs: number;
  /** Undefined if the runtime is down. */
  readonly runtime: cri.StatusResponse | undefined;
  readonly runtimeVersion: string;
  /** Why the runtime didn't respond. */
  readonly runtimeError?: unknown;
  readonly images: readonly cri.Image[];
  /** The active pressure conditions. */
  readonly pressures: readonly string[];
}

const IMAGES_REPORTED_MAX = 50;
const kibibytes = (bytes: number): string => canonicalQuantity(`${Math.floor(bytes / 1024)}Ki`);

/** Returns the kubelet's message if the runtime's network isn't ready. */
export function networkProblemOf(runtime: cri.StatusResponse | undefined): string | undefined {
  const network = runtime?.conditions.find((condition) => condition.type === 'NetworkReady');
  if (!network || network.status) return undefined;
  return `container runtime network not ready: NetworkReady=false reason:${network.reason} message:${network.message}`;
}

/** Builds the node's Ready and three pressure conditions. A condition whose status hasn't changed keeps its lastTransitionTime. */
function nodeConditionsOf(observation: NodeObservation, previous: readonly NodeCondition[] | undefined): NodeCondition[] {
  const nowText = formatTime(observation.nowMs);
  const problem = observation.runtime ? networkProblemOf(observation.runtime) : 'container runtime is down';
  const ready = problem
    ? { status: 'False', reason: 'KubeletNotReady', message: problem }
    : { status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' };
  const drafts = [
    observation.pressures.includes('MemoryPressure')
      ? {
          type: 'MemoryPressure',
          status: 'True',
          reason: 'KubeletHasInsufficientMemory',
          message: 'kubelet has insufficient memory available',
        }
      : {
          type: 'MemoryPressure',
          status: 'False',
          reason: 'KubeletHasSufficientMemory',
          message: 'kubelet has sufficient memory available',
        },
    observation.pressures.includes('DiskPressure')
      ? { type: 'DiskPressure', status: 'True', reason: 'KubeletHasDiskPressure', message: 'kubelet has disk pressure' }
      : { type: 'DiskPressure', status: 'False', reason: 'KubeletHasNoDiskPressure', message: 'kubelet has no disk pressure' },
    { type: 'PIDPressure', status: 'False', reason: 'KubeletHasSufficientPID', message: 'kubelet has sufficient PID available' },
    { type: 'Ready', ...ready },
  ];
  const own = drafts.map((draft): NodeCondition => {
    const before = previous?.find((condition) => condition.type === draft.type);
    return {
      type: draft.type,
      status: draft.status,
      lastHeartbeatTime: nowText,
      lastTransitionTime: before?.status === draft.status && before.lastTransitionTime ? before.lastTransitionTime : nowText,
      reason: draft.reason,
      message: draft.message,
    };
  });
  return [...(previous ?? []).filter((condition) => !drafts.some((draft) => draft.type === condition.type)), ...own];
}

/** The status as this machine would report it now. */
export function nodeStatusOf(
  facts: MachineFacts,
  settings: KubeletSettings,
  observation: NodeObservation,
  previous: NodeStatus | undefined,
  volumesInUse: string[] = [],
): NodeStatus {
  const own = {
    cpu: String(facts.cpus),
    'ephemeral-storage': kibibytes(facts.storageBytes),
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    memory: kibibytes(facts.memoryBytes),
    pods: String(settings.maxPods),
  };
  // Keep the extended resources that other clients have added to the capacity.
  const extended = Object.fromEntries(Object.entries(previous?.capacity ?? {}).filter(([name]) => !Object.hasOwn(own, name)));
  const resources = { ...own, ...extended };
  const allocatable = {
    ...resources,
    cpu: canonicalQuantity(`${settings.allocatable.cpuMillis}m`),
    'ephemeral-storage': String(settings.allocatable.storageBytes),
    memory: kibibytes(settings.allocatable.memoryBytes),
  };
  const images = [...observation.images]
    .sort((a, b) => b.sizeBytes - a.sizeBytes || (a.id < b.id ? -1 : 1))
    .slice(0, IMAGES_REPORTED_MAX)
    .map((image) => ({ names: [...image.repoDigests, ...image.repoTags], sizeBytes: image.sizeBytes }));
  return {
    ...(previous?.volumesAttached && { volumesAttached: previous.volumesAttached }),
    ...(volumesInUse.length > 0 && { volumesInUse }),
    addresses: [
      { address: settings.nodeIp, type: 'InternalIP' },
      { address: settings.nodeName, type: 'Hostname' },
    ],
    allocatable,
    capacity: resources,
    conditions: nodeConditionsOf(observation, previous?.conditions),
    daemonEndpoints: { kubeletEndpoint: { Port: settings.port } },
    features: { supplementalGroupsPolicy: true },
    images,
    nodeInfo: {
      architecture: 'amd64',
      bootID: facts.bootId,
      containerRuntimeVersion: `containerd://${observation.runtimeVersion}`,
      kernelVersion: '6.8.0-60-generic',
      kubeProxyVersion: '',
      kubeletVersion: settings.release.version,
      machineID: facts.machineId.replaceAll('-', ''),
      operatingSystem: 'linux',
      osImage: 'Debian GNU/Linux 12 (bookworm)',
      systemUUID: systemUuidOf(facts),
    },
  };
}

/** The Node object a kubelet registers itself with. */
export function initialNode(settings: KubeletSettings, status: NodeStatus): Node {
  const taints = settings.taints.map((taint) => ({ key: taint.key, ...(taint.value && { value: taint.value }), effect: taint.effect }));
  if (settings.hasCloudProvider)
    taints.push({ key: 'node.cloudprovider.kubernetes.io/uninitialized', value: 'true', effect: 'NoSchedule' });
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: settings.nodeName,
      annotations: {
        ...(settings.hasCloudProvider && { 'alpha.kubernetes.io/provided-node-ip': settings.nodeIp }),
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': settings.nodeName,
        'kubernetes.io/os': 'linux',
        ...settings.nodeLabels,
      },
    },
    spec: {
      ...(settings.providerId && { providerID: settings.providerId }),
      ...(taints.length && { taints: taints as NonNullable<Node['spec']>['taints'] }),
    },
    status,
  };
}

type Quantities = Readonly<Record<string, string | number>>;

/** Whether two lists have the same resources and amounts. `8388608Ki` and `8Gi` count as equal. */
function isSameAmounts(a: Quantities = {}, b: Quantities = {}): boolean {
  const names = Object.keys(a);
  const isSame = (name: string): boolean =>
    Object.hasOwn(b, name) && (a[name] === b[name] || canonicalQuantity(a[name]!) === canonicalQuantity(b[name]!));
  return names.length === Object.keys(b).length && names.every(isSame);
}

/** Whether two statuses differ in more than the heartbeat. */
export function differsBeyondHeartbeat(a: NodeStatus | undefined, b: NodeStatus): boolean {
  const withoutHeartbeat = (status: NodeStatus | undefined): string =>
    JSON.stringify([
      status?.conditions?.map(({ type, status: value, reason, message }) => [type, value, reason, message].join()).sort(),
      Object.entries(status?.nodeInfo ?? {})
        .filter(([, value]) => value !== '')
        .sort(),
      status?.addresses?.map(({ type, address }) => `${type} ${address}`),
      status?.images?.map((image) => (image.names ?? []).join()),
      status?.volumesInUse ?? [],
    ]);
  if (!isSameAmounts(a?.capacity, b.capacity) || !isSameAmounts(a?.allocatable, b.allocatable)) return true;
  return withoutHeartbeat(a) !== withoutHeartbeat(b);
}
