/**
 * Stand-ins for the kubelets and for a CSI driver's attacher. The same ones serve the real control plane and the lab's, so that only the
 * controller manager and the scheduler differ. They work in rounds, because the lab takes one caller at a time.
 */
import type { Event, Node, Pod, VolumeAttachment } from '#api';
import { statusPatch } from '../fake-kubelets.ts';
import { isEqual } from '../json.ts';
import { fetchBody, isSuccess, PATCH_TYPES, type ApiRequest, type Server } from '../server.ts';

export const ATTACHMENTS = '/apis/storage.k8s.io/v1/volumeattachments';
/** The attacher attaches the volumes of `working`, and reports an error for those of `failing`. It ignores any other driver. */
export const DRIVERS = { working: 'working.csi.example', failing: 'failing.csi.example', shared: 'shared.csi.example' };
const FINALIZER = 'external-attacher/csi-example';

export interface Objects {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly attachments: readonly VolumeAttachment[];
  readonly events: readonly Event[];
}

export interface Kubelet {
  /** The name of its scenario's only disk in a node's status. */
  volumeName: string;
  /** While it's set, the kubelet does nothing. */
  isOff?: boolean;
  /** While it's set, the kubelet sends only heartbeats, as if an unmount hung. */
  isStuck?: boolean;
}

export async function listObjects(server: Server): Promise<Objects> {
  const list = async <T>(path: string): Promise<T[]> => (await fetchBody<{ items: T[] }>(server, { path })).items;
  return {
    nodes: await list('/api/v1/nodes'),
    pods: await list('/api/v1/pods?fieldSelector=metadata.namespace!=kube-system'),
    attachments: await list(ATTACHMENTS),
    events: await list('/api/v1/events?fieldSelector=source=attachdetach-controller'),
  };
}

const mergePatch = (path: string, body: unknown): ApiRequest => ({ method: 'PATCH', path, contentType: PATCH_TYPES.merge, body });

function attacherRequests({ metadata, spec, status }: VolumeAttachment): ApiRequest[] {
  const path = `${ATTACHMENTS}/${metadata.name}`;
  if (metadata.deletionTimestamp) return [mergePatch(path, { metadata: { finalizers: null } })];
  if (status?.attached || status?.attachError) return [];
  const hold = mergePatch(path, { metadata: { finalizers: [FINALIZER] } });
  const attachError = { message: 'rpc error: code = Internal desc = the disk is broken' };
  if (spec.attacher === DRIVERS.failing) return [hold, statusPatch(path, { attachError })];
  return spec.attacher === DRIVERS.working ? [hold, statusPatch(path, { attached: true })] : [];
}

function kubeletRequests(node: Node, { volumeName }: Kubelet, allPods: readonly Pod[]): ApiRequest[] {
  const pods = allPods.filter(({ spec }) => spec?.nodeName === node.metadata.name);
  const volumesInUse = pods.length > 0 ? [volumeName] : [];
  if (!isEqual(node.status?.volumesInUse ?? [], volumesInUse))
    return [statusPatch(`/api/v1/nodes/${node.metadata.name}`, { volumesInUse })];
  const isAttached = node.status?.volumesAttached?.some(({ name }) => name === volumeName);
  return pods.flatMap(({ metadata, status }): ApiRequest[] => {
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
    if (metadata.deletionTimestamp) return [{ method: 'DELETE', path: `${path}?gracePeriodSeconds=0` }];
    if (!isAttached || status?.phase !== 'Pending') return [];
    const container = { name: 'app', image: 'nginx:1.27', imageID: '', ready: true, restartCount: 0, state: { running: {} } };
    return [statusPatch(path, { phase: 'Running', containerStatuses: [container] })];
  });
}

/** Takes every pod and attachment one step further. With `heartbeatTime`, the kubelets also report that they're ready. */
export async function playRound(
  server: Server,
  { nodes, pods, attachments }: Objects,
  kubelets: ReadonlyMap<string, Kubelet>,
  heartbeatTime: string | undefined,
): Promise<void> {
  const requests = attachments.flatMap(attacherRequests);
  for (const node of nodes) {
    const kubelet = kubelets.get(node.metadata.name);
    if (!kubelet || kubelet.isOff) continue;
    const conditions = [{ type: 'Ready', status: 'True', reason: 'KubeletReady', lastHeartbeatTime: heartbeatTime }];
    if (heartbeatTime) requests.push(statusPatch(`/api/v1/nodes/${node.metadata.name}`, { conditions }));
    if (!kubelet.isStuck) requests.push(...kubeletRequests(node, kubelet, pods));
  }
  for (const request of requests) {
    const response = await server.send(request);
    const isGone = response.code === 404;
    if (!isSuccess(response) && !isGone) throw new Error(`A stand-in's request to ${request.path} failed: ${response.body.message}`);
  }
}
