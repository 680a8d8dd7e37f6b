/**
 * Stands in for the kubelets of some nodes, so that the real controllers see pods start and end. It runs no containers and knows
 * only what the scenarios use: an image tagged `nonexistent` can't be pulled, `exit N` ends a pod, and any other pod runs until deleted.
 */
import type { JsonMap } from './json.ts';
import { fetchBody, isSuccess, PATCH_TYPES, type ApiRequest, type Server } from './server.ts';

export const NODE_NAMES = ['control-plane', 'worker-1', 'worker-2'];

const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
const SYNC_INTERVAL_MS = 500;
const SYNCS_PER_HEARTBEAT = 20;
const CAPACITY = { cpu: '4', memory: '8Gi', 'ephemeral-storage': '60Gi', pods: '110' };

interface Container {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
}

interface Pod {
  readonly metadata: { name: string; namespace: string; uid: string; deletionTimestamp?: string; deletionGracePeriodSeconds?: number };
  readonly spec: { nodeName?: string; containers: [Container] };
  readonly status: { phase: string; podIP?: string; startTime?: string };
}

const now = (): string => new Date().toISOString().replace(/\.\d+Z$/, 'Z');

export interface FakeNode {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** While it's set, the node sends no heartbeats and leaves its pods as they are. */
  isOff?: boolean;
}

export function nodeOf({ name, labels: own }: FakeNode): JsonMap {
  const isControlPlane = name.endsWith('control-plane');
  const role = isControlPlane ? { [CONTROL_PLANE_ROLE]: '' } : {};
  const labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...role, ...own };
  const taints = isControlPlane ? [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }] : [];
  return { metadata: { name, labels }, spec: { taints }, status: { capacity: CAPACITY, allocatable: CAPACITY } };
}

export function statusPatch(path: string, status: JsonMap): ApiRequest {
  return { method: 'PATCH', path: `${path}/status`, contentType: PATCH_TYPES.strategic, body: { status } };
}

function podStatus({ spec, status }: Pod, phase: string, state: JsonMap): JsonMap {
  const [{ name, image }] = spec.containers;
  const ready = phase === 'Running';
  const conditions = ['Ready', 'ContainersReady'].map((type) => ({ type, status: ready ? 'True' : 'False', lastTransitionTime: now() }));
  const containerStatuses = [{ name, image, imageID: '', ready, started: ready, restartCount: 0, state }];
  return { phase, conditions, containerStatuses, startTime: status.startTime ?? now() };
}

function endedStatus(pod: Pod, exitCode: number): JsonMap {
  const terminated = { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error', startedAt: pod.status.startTime, finishedAt: now() };
  return podStatus(pod, exitCode === 0 ? 'Succeeded' : 'Failed', { terminated });
}

/** The request that takes a pod one step further, if there is such a step. */
function nextStep(pod: Pod, allocateAddress: () => string): ApiRequest | undefined {
  const { metadata, spec, status } = pod;
  const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
  const [{ image, command }] = spec.containers;
  const hasEnded = status.phase === 'Succeeded' || status.phase === 'Failed';
  if (metadata.deletionTimestamp) {
    // nginx handles SIGTERM. A shell ignores it as process 1, and is killed.
    if (!hasEnded) return statusPatch(path, endedStatus(pod, command ? 137 : 0));
    return metadata.deletionGracePeriodSeconds ? { method: 'DELETE', path: `${path}?gracePeriodSeconds=0` } : undefined;
  }
  if (!status.podIP) {
    const started = image.endsWith(':nonexistent')
      ? podStatus(pod, 'Pending', { waiting: { reason: 'ImagePullBackOff' } })
      : podStatus(pod, 'Running', { running: { startedAt: now() } });
    const ip = allocateAddress();
    return statusPatch(path, { ...started, podIP: ip, podIPs: [{ ip }] });
  }
  const exitCode = /^exit (\d+)$/.exec(command?.at(-1) ?? '')?.[1];
  return hasEnded || exitCode === undefined ? undefined : statusPatch(path, endedStatus(pod, Number(exitCode)));
}

/** Runs until the signal is aborted. */
export async function runFakeKubelets(
  server: Server,
  signal: AbortSignal,
  nodes: readonly FakeNode[] = NODE_NAMES.map((name) => ({ name })),
): Promise<void> {
  let addresses = 0;
  const allocateAddress = (): string => `10.244.${Math.floor(++addresses / 250)}.${(addresses % 250) + 1}`;
  for (const node of nodes) await fetchBody(server, { method: 'POST', path: '/api/v1/nodes', body: nodeOf(node) });
  for (let sync = 0; !signal.aborted; sync++) {
    const running = nodes.filter(({ isOff }) => !isOff).map(({ name }) => name);
    if (sync % SYNCS_PER_HEARTBEAT === 0) {
      const conditions = [{ type: 'Ready', status: 'True', reason: 'KubeletReady', lastHeartbeatTime: now() }];
      for (const name of running) await fetchBody(server, statusPatch(`/api/v1/nodes/${name}`, { conditions }));
    }
    const { items } = await fetchBody<{ items: Pod[] }>(server, { path: '/api/v1/pods?fieldSelector=spec.nodeName!=' });
    const pods = items.filter(({ spec }) => running.includes(spec.nodeName!));
    for (const request of pods.flatMap((pod) => nextStep(pod, allocateAddress) ?? [])) {
      const response = await server.send(request);
      const isGone = response.code === 404;
      if (!isSuccess(response) && !isGone) throw new Error(`A fake kubelet's request to ${request.path} failed: ${response.body.message}`);
    }
    await server.wait(SYNC_INTERVAL_MS);
  }
}
