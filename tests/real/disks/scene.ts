/** One scenario's part of a shared cluster: a namespace, the nodes `a` and `b` in zones of those names, and one disk. */
import { findCondition } from '#apimachinery';
import { nodeOf } from '../fake-kubelets.ts';
import type { JsonMap } from '../json.ts';
import { fetchBody, PATCH_TYPES, type ApiRequest, type Server } from '../server.ts';
import { ATTACHMENTS, DRIVERS, type Kubelet, type Objects } from './stand-ins.ts';

export const ZONE = 'topology.kubernetes.io/zone';
export type NodeName = 'a' | 'b';

/** What is compared after each step. */
export interface State {
  readonly ready: readonly NodeName[];
  /** The VolumeAttachment of each node. */
  readonly attachments: Partial<Record<NodeName, { readonly name: string; readonly spec: unknown; readonly isAttached: boolean }>>;
  readonly volumesAttached: Partial<Record<NodeName, unknown>>;
  /** Each pod's phase, `Terminating`, or the scheduler's message. */
  readonly pods: Readonly<Record<string, string>>;
  readonly events: readonly string[];
}

interface DiskOptions {
  readonly driver?: string;
  readonly namespace?: string;
  readonly volume?: JsonMap;
  readonly claim?: JsonMap;
}

const NODES: readonly NodeName[] = ['a', 'b'];
const SIZE = { storage: '1Gi' };

export class Scene {
  readonly kubelets: Readonly<Record<NodeName, Kubelet>> = { a: { volumeName: '' }, b: { volumeName: '' } };

  constructor(
    private readonly server: Server,
    readonly name: string,
  ) {}

  nodeName(node: NodeName): string {
    return `${this.name}-${node}`;
  }

  send(request: ApiRequest): Promise<unknown> {
    return fetchBody(this.server, request);
  }

  create(path: string, body: JsonMap): Promise<unknown> {
    return this.send({ method: 'POST', path, body });
  }

  async addNodes(): Promise<void> {
    for (const node of NODES) {
      const body = nodeOf({ name: this.nodeName(node), labels: { [ZONE]: node, scenario: this.name } });
      const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
      await this.create('/api/v1/nodes', { ...body, metadata: { ...(body.metadata as JsonMap), annotations } });
    }
  }

  /** Creates a namespace with the claim `data`, and a PersistentVolume of the namespace's name. */
  async addDisk({ driver = DRIVERS.working, namespace = this.name, volume, claim }: DiskOptions = {}): Promise<void> {
    for (const node of NODES) this.kubelets[node].volumeName = `kubernetes.io/csi/${driver}^${this.name}`;
    const accessModes = volume?.accessModes ?? ['ReadWriteOnce'];
    await this.create('/api/v1/namespaces', { metadata: { name: namespace } });
    await this.create(`/api/v1/namespaces/${namespace}/serviceaccounts`, { metadata: { name: 'app' } });
    await this.create('/api/v1/persistentvolumes', {
      metadata: { name: namespace },
      spec: { capacity: SIZE, accessModes, csi: { driver, volumeHandle: this.name }, ...volume },
    });
    await this.create(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`, {
      metadata: { name: 'data' },
      spec: { accessModes, resources: { requests: SIZE }, storageClassName: '', volumeName: namespace, ...claim },
    });
  }

  /** The pod tolerates a lost node, so that only the scenario decides when it's deleted. */
  addPod(name: string, placement: JsonMap, namespace = this.name): Promise<unknown> {
    return this.create(`/api/v1/namespaces/${namespace}/pods`, {
      metadata: { name },
      spec: {
        serviceAccountName: 'app',
        tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' }],
        containers: [{ name: 'app', image: 'nginx:1.27', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
        ...placement,
      },
    });
  }

  deletePod(name: string, gracePeriodSeconds: number): Promise<unknown> {
    return this.send({ method: 'DELETE', path: `/api/v1/namespaces/${this.name}/pods/${name}?gracePeriodSeconds=${gracePeriodSeconds}` });
  }

  deleteAttachment({ attachments }: State, node: NodeName): Promise<unknown> {
    return this.send({ method: 'DELETE', path: `${ATTACHMENTS}/${attachments[node]!.name}` });
  }

  async taint(node: NodeName): Promise<void> {
    const path = `/api/v1/nodes/${this.nodeName(node)}`;
    const { spec } = await fetchBody<{ spec: { taints?: JsonMap[] } }>(this.server, { path });
    const taints = [...(spec.taints ?? []), { key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' }];
    await this.send({ method: 'PATCH', path, contentType: PATCH_TYPES.merge, body: { spec: { taints } } });
  }

  stateIn({ nodes, pods, attachments, events }: Objects): State {
    const isOwn = ({ metadata }: { metadata: { namespace?: string } }): boolean => metadata.namespace?.split('--')[0] === this.name;
    const statusOf = (node: NodeName) => nodes.find(({ metadata }) => metadata.name === this.nodeName(node))?.status;
    const byNode = <T>(valueOf: (node: NodeName) => T | undefined): Partial<Record<NodeName, T>> =>
      Object.fromEntries(NODES.map((node) => [node, valueOf(node)] as const).filter(([, value]) => value !== undefined));
    const podStates = pods.filter(isOwn).map(({ metadata, status }) => {
      const state = findCondition(status?.conditions, 'PodScheduled')?.message ?? status?.phase ?? '';
      return [metadata.name, metadata.deletionTimestamp ? 'Terminating' : state] as const;
    });
    const texts = events
      .filter(isOwn)
      .map(({ involvedObject, type, reason, message }) => `${involvedObject.name} ${type} ${reason}: ${message}`);
    return {
      ready: NODES.filter((node) => findCondition(statusOf(node)?.conditions, 'Ready')?.status === 'True'),
      attachments: byNode((node) => {
        const found = attachments.find(({ spec }) => spec.nodeName === this.nodeName(node));
        return found && { name: found.metadata.name, spec: found.spec, isAttached: found.status?.attached === true };
      }),
      volumesAttached: byNode((node) => statusOf(node)?.volumesAttached),
      pods: Object.fromEntries(podStates),
      events: [...new Set(texts)].sort(),
    };
  }
}
