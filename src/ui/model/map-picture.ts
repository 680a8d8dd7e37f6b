/**
 * Encodes a map picture: the saved data from which the map draws a cluster while that cluster resumes. Format 1 is a header line with the
 * format and a checksum, followed by JSON. It holds only what the map reads, so none of a pod's environment variables, arguments,
 * annotations or messages are stored.
 */
import type { ContainerStatus } from '#api';
import { isConditionTrue } from '#apimachinery';
import type { Condition } from '#apimachinery';
import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { isMirrorPod, type NodeObject, type PodObject } from '#diagnoses';
import type { LeaseObject } from './leases.ts';

const FORMAT = 1;

export interface MapPicture {
  readonly wallMs: number;
  readonly topology: ClusterSpec['topology'];
  readonly machines: readonly MachineInfo[];
  readonly faults: readonly LabFault[];
  readonly pods: readonly PodObject[];
  readonly nodes: readonly NodeObject[];
  readonly leases: readonly LeaseObject[];
}

const pick = <T extends object>(object: T | undefined, ...keys: (keyof T)[]): object | undefined =>
  object && Object.fromEntries(keys.map((key) => [key, object[key]]));

const trimCondition = (condition: Condition): unknown => pick(condition, 'type', 'status', 'reason');

/** The facts from which the map draws the path to the API servers and to etcd. A picture may lack any of them. */
const PATH_FACTS = ['server', 'target', 'virtualIps', 'standbyIps', 'configuredIps', 'backends', 'frontends', 'port', 'etcdHosts'];

const trimComponent = (component: ComponentInfo): unknown => ({
  ...component,
  facts: pick(component.facts, 'version', 'healthy', 'total', 'isFsyncOff', ...PATH_FACTS),
});

const trimContainer = ({ name, restartCount, ready, state }: ContainerStatus): unknown => ({
  ...(!ready && { name, restartCount }),
  ready,
  state: {
    running: state?.running,
    waiting: pick(state?.waiting, 'reason'),
    terminated: pick(state?.terminated, 'reason', 'signal', 'exitCode'),
  },
});

const trimPod = ({ metadata, spec, status }: PodObject): unknown => ({
  metadata: {
    ...pick(metadata, 'name', 'namespace', 'creationTimestamp', 'deletionTimestamp'),
    labels: pick(metadata.labels, 'k8s-app', 'controller-revision-hash'),
    ownerReferences: metadata.ownerReferences?.map((owner) => pick(owner, 'kind', 'name')),
  },
  spec: {
    ...pick(spec, 'nodeName', 'restartPolicy', 'hostNetwork'),
    containers: spec.containers.map((container) => pick(container, 'name', 'image')),
  },
  status: {
    ...pick(status, 'phase', 'reason', 'podIP'),
    conditions: status?.conditions?.map(trimCondition),
    containerStatuses: status?.containerStatuses?.map(trimContainer),
    initContainerStatuses: status?.initContainerStatuses?.map(trimContainer),
  },
});

const trimNode = ({ metadata, spec, status }: NodeObject): unknown => ({
  metadata: pick(metadata, 'name'),
  spec: pick(spec, 'unschedulable', 'taints'),
  status: { conditions: status?.conditions?.map(trimCondition) },
});

const trimLease = ({ metadata, spec }: LeaseObject): unknown => ({ metadata: pick(metadata, 'name', 'namespace'), spec });

function headerOf(json: string): string {
  let checksum = 0;
  for (let at = 0; at < json.length; at++) checksum = (Math.imul(checksum, 31) + json.charCodeAt(at)) >>> 0;
  return `${FORMAT} ${checksum}`;
}

export function encodePicture({ machines, pods, nodes, leases, ...rest }: MapPicture): string {
  const json = JSON.stringify({
    ...rest,
    machines: machines.map((machine) => ({ ...machine, components: machine.components.map(trimComponent) })),
    pods: pods.filter((pod) => !isMirrorPod(pod)).map(trimPod),
    nodes: nodes.map(trimNode),
    leases: leases.filter(({ metadata }) => metadata.namespace === 'kube-system').map(trimLease),
  });
  return `${headerOf(json)}\n${json}`;
}

/**
 * Adds the init containers that a pod's displayed status depends on. A picture holds only their statuses, in which a sidecar is one that is
 * still running although it's ready or the pod is initialized.
 */
function withInitContainers(pod: PodObject): PodObject {
  const isInitialized = isConditionTrue(pod.status?.conditions, 'Initialized');
  const statuses = pod.status?.initContainerStatuses?.map((status, at) => ({
    ...status,
    name: `#${at}`,
    started: Boolean(status.state?.running) && (status.ready || isInitialized),
  }));
  const initContainers = statuses?.map(({ name, started }) => ({ name, restartPolicy: started ? 'Always' : undefined }));
  return { ...pod, spec: { ...pod.spec, initContainers }, status: { ...pod.status, initContainerStatuses: statuses } };
}

/** Decodes the result of `encodePicture`. Returns undefined if it's missing or damaged, or has another format. */
export function decodePicture(text: unknown): MapPicture | undefined {
  const [header, json] = typeof text === 'string' ? text.split('\n') : [];
  if (!json || header !== headerOf(json)) return undefined;
  const picture = JSON.parse(json) as MapPicture;
  return { ...picture, pods: picture.pods.map(withInitContainers) };
}
