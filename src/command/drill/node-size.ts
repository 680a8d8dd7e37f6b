/**
 * Calculates a size of worker node that has room for every pod, even after one node is lost. It needn't be the smallest: the scheduler
 * doesn't pack pods, so each pod has to fit beside an even share of all the others.
 */
import type { PersistentVolume, StatefulSet } from '#api';
import { controllerOf, selectorFromLabelSelector } from '#apimachinery';
import { isMirrorPod, keyOf, requestOf, untoleratedTaint, type NodeObject, type PodObject } from '#diagnoses';
import type { DrillReport, DrillWorkload } from '#lab';
import { rowKey, workloadKeyOf } from '#lab/drill';
import {
  hasSchedulerReason,
  isControlPlaneNode,
  isPodTerminal,
  matchesNodeAffinity,
  matchesNodeSelector,
  podTotals,
  resourceAmount,
  schedulerVerdictOf,
} from '#rules';
import { WORKER_SIZE } from '#spec';
import type { Cluster } from './cluster.ts';
import type { ClusterOptions } from './options.ts';

const GIBIBYTE = 1024 ** 3;
const MORE_NODES = 'Your cluster may have more worker nodes. See --workers.';

/** The cluster's objects once the application is installed. */
export interface Installed {
  readonly nodes: readonly NodeObject[];
  readonly pods: readonly PodObject[];
  readonly statefulSets: readonly StatefulSet[];
  readonly volumes: readonly PersistentVolume[];
}

/** A workload's pods. */
interface Group {
  readonly key: string;
  readonly pod: PodObject;
  readonly count: number;
  readonly isDaemon: boolean;
  /** The worker nodes that its selectors, tolerations and volumes allow, for the pod that has the fewest. */
  readonly nodes: readonly NodeObject[];
}

function allowedNodes(pod: PodObject, workers: readonly NodeObject[], byClaim: ReadonlyMap<string, PersistentVolume>): NodeObject[] {
  const claims = (pod.spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  const selectors = claims.flatMap((name) => byClaim.get(`${pod.metadata.namespace}/${name}`)?.spec?.nodeAffinity?.required ?? []);
  return workers
    .filter((node) => matchesNodeAffinity(pod, node) && !untoleratedTaint(pod, node))
    .filter((node) => selectors.every((selector) => matchesNodeSelector(selector, node)));
}

function groupsOf({ pods, statefulSets, volumes }: Installed, workers: readonly NodeObject[]): Group[] {
  const byClaim = new Map(volumes.map((each) => [`${each.spec?.claimRef?.namespace}/${each.spec?.claimRef?.name}`, each]));
  // A StatefulSet doesn't create its later pods while an earlier one is pending.
  const replicas = new Map(statefulSets.map((each) => [`StatefulSet ${keyOf(each)}`, each.spec?.replicas ?? 1]));
  const groups = new Map<string, Group>();
  for (const pod of pods) {
    if (isPodTerminal(pod) || isMirrorPod(pod) || pod.metadata.deletionTimestamp) continue;
    const nodes = allowedNodes(pod, workers, byClaim);
    if (nodes.length === 0) continue;
    const key = workloadKeyOf(pod);
    const known = groups.get(key);
    groups.set(key, {
      key,
      pod,
      count: replicas.get(key) ?? (known?.count ?? 0) + 1,
      isDaemon: controllerOf(pod)?.kind === 'DaemonSet',
      nodes: known && known.nodes.length < nodes.length ? known.nodes : nodes,
    });
  }
  return [...groups.values()];
}

/** Returns the topology keys of the required anti-affinity that keeps a pod away from `other`. */
function keysApart({ metadata, spec }: PodObject, other: PodObject): string[] {
  const terms = spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms
    .filter(({ namespaces = [metadata.namespace] }) => namespaces.includes(other.metadata.namespace))
    .filter(({ labelSelector }) => labelSelector && selectorFromLabelSelector(labelSelector).matches(other.metadata.labels))
    .map(({ topologyKey }) => topologyKey);
}

/** Whether a workload's own rules let all its pods run on these nodes, however large they are. */
function isPlaceableOn(nodes: readonly NodeObject[], { pod, count }: Group): boolean {
  const domainCount = (key: string): number => new Set(nodes.map(({ metadata }) => metadata.labels?.[key] ?? metadata.name)).size;
  const usesHostPort = pod.spec.containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort));
  const fewestNodes = usesHostPort ? count : 1;
  return nodes.length >= fewestNodes && keysApart(pod, pod).every((key) => domainCount(key) >= count);
}

export class NodeSizer {
  readonly #workers: readonly NodeObject[];
  readonly #groups: readonly Group[];

  constructor(
    private readonly installed: Installed,
    private readonly size: Pick<ClusterOptions, 'cpus' | 'memoryBytes'>,
  ) {
    this.#workers = installed.nodes.filter((node) => !isControlPlaneNode(node));
    this.#groups = groupsOf(installed, this.#workers);
  }

  static async read(cluster: Cluster, size: ClusterOptions): Promise<NodeSizer> {
    const installed: Installed = {
      nodes: await cluster.list('/api/v1/nodes'),
      pods: await cluster.list('/api/v1/pods'),
      statefulSets: await cluster.list('/apis/apps/v1/statefulsets'),
      volumes: await cluster.list('/api/v1/persistentvolumes'),
    };
    return new NodeSizer(installed, size);
  }

  /** Says which option would let the pending pods start. Returns undefined if the nodes' size and number aren't the reason. */
  adviceForStart(): string | undefined {
    const rejected = this.installed.pods.map((pod) => ({ key: workloadKeyOf(pod), ...schedulerVerdictOf(pod) }));
    const short = new Set(rejected.filter(({ reasons }) => hasSchedulerReason(reasons, 'insufficient')).map(({ key }) => key));
    const shortGroups = this.#groups.filter(({ key }) => short.has(key));
    const advice = shortGroups.some((group) => this.#lacksOnlySize(group)) ? this.#sizeAdvice() : undefined;
    const reasons = rejected.flatMap((each) => each.reasons);
    const hasFullNodes = reasons.some(({ type, name }) => type === 'insufficient' && name === 'pods');
    const hasTooFewNodes = shortGroups.some((group) => !group.isDaemon && !isPlaceableOn(group.nodes, group));
    const lacksNodes = hasFullNodes || hasTooFewNodes || hasSchedulerReason(reasons, 'antiAffinity');
    return [advice, lacksNodes && MORE_NODES].filter(Boolean).join(' ') || undefined;
  }

  /** Adds the size to the cure of each workload whose pods weren't replaced only because the other nodes are too small. */
  addToCures(report: DrillReport): DrillReport {
    let advice: string | undefined;
    const advised = (row: DrillWorkload): DrillWorkload => {
      if (row.finding.what !== 'noCapacity') return row;
      const group = this.#groups.find(({ key }) => key === rowKey(row));
      if (!group || !this.#lacksOnlySize(group, row.trial?.machine)) return row;
      advice ??= this.#sizeAdvice();
      return advice ? { ...row, cure: `${row.cure} ${advice}` } : row;
    };
    const trials = report.trials.map((trial) => ({ ...trial, workloads: trial.workloads.map(advised) }));
    return { ...report, trials, workloads: report.workloads.map(advised) };
  }

  /** Whether more CPUs and memory would be enough for a workload. The scheduler's message can't say, because a shortage hides other reasons. */
  #lacksOnlySize(group: Group, lostNode?: string): boolean {
    const left = group.nodes.filter(({ metadata }) => metadata.name !== lostNode);
    if (!group.isDaemon && !isPlaceableOn(left, group)) return false;
    const others = ['pods', ...Object.keys(podTotals(group.pod.spec, 'requests'))].filter((name) => name !== 'cpu' && name !== 'memory');
    return others.every((resource) => this.#needOf(group, resource, left.length) <= this.#allocatable(resource));
  }

  #allocatable(resource: string): number {
    return resourceAmount(resource, this.#workers[0]?.status?.allocatable?.[resource]);
  }

  /** Returns how much of a resource each of `nodeCount` nodes needs, so that the emptiest one has room for a pod of the group. */
  #needOf(group: Group, resource: string, nodeCount: number): number {
    let daemons = 0;
    let shared = 0;
    let usableCount = group.pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length ? 1 : nodeCount;
    for (const other of this.#groups) {
      const request = requestOf(other.pod, resource);
      const count = other === group ? other.count - 1 : other.count;
      if (other.isDaemon) daemons += request;
      else if (keysApart(group.pod, other.pod).length > 0) usableCount -= count;
      else shared += count * request;
    }
    if (group.isDaemon) return daemons;
    return daemons + requestOf(group.pod, resource) + shared / Math.max(1, usableCount);
  }

  /** Returns how much of a resource each node lacks, counted from what the kubelet leaves to pods. */
  #shortfall(resource: string): number {
    const needs = this.#groups.map((group) => this.#needOf(group, resource, group.nodes.length - 1));
    return Math.max(0, Math.max(...needs) - this.#allocatable(resource));
  }

  #sizeAdvice(): string | undefined {
    const millicores = this.#shortfall('cpu');
    const bytes = this.#shortfall('memory');
    if (millicores === 0 && bytes === 0) return undefined;
    const cpus = this.size.cpus + Math.ceil(millicores / 1_000);
    const gibibytes = Math.ceil((this.size.memoryBytes + bytes) / GIBIBYTE);
    const options = `--cpus ${cpus} --memory ${gibibytes}Gi`;
    const isTooLarge = cpus > WORKER_SIZE.cpus.most || gibibytes * GIBIBYTE > WORKER_SIZE.memoryBytes.most;
    if (isTooLarge) return `The requests call for ${options}, which is more than a node can have here. Check them, or add --workers.`;
    const afterLoss = this.#workers.length > 1 ? ', even with one node lost' : '';
    return `If your nodes are larger, add ${options}. That is enough CPU and memory for all pods${afterLoss}.`;
  }
}
