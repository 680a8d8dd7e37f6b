/**
 * Decides when a cluster is ready after a boot, using informers like any other API client. Every powered-on Node must be Ready with a
 * renewed Lease, and kubeadm's workloads must have ready containers that started since the boot. The controller manager and scheduler must
 * have leaders, and EndpointSlices must list the pods' current addresses.
 */
import type { DaemonSet, Deployment, EndpointSlice, Lease, Node, Pod } from '#api';
import type { KubeObject } from '#apimachinery';
import { createInformer, resources, type Informer, type RestClient } from '#client';
import type { Process } from '#host';
import { isNodeReady, isPodTerminal } from '#rules';

/** The nodes that must be ready, and the time of the boot. */
export interface Expected {
  readonly nodes: readonly string[];
  readonly sinceWallMs: number;
  readonly hasControlPlane: boolean;
  /** More namespaces whose workloads must be ready, in addition to kube-system. */
  readonly addonNamespaces?: readonly string[];
}

export interface Observed {
  readonly nodes: readonly Node[];
  readonly leases: readonly Lease[];
  readonly pods: readonly Pod[];
  readonly deployments: readonly Deployment[];
  readonly daemonSets: readonly DaemonSet[];
}

/** The simulated time after which a boot fails with a list of what isn't ready. */
const READY_DEADLINE_MS = 10 * 60 * 1_000;
/** The deadline for add-ons, once the rest of the cluster is ready. */
const ADDONS_DEADLINE_MS = 2 * 60 * 1_000;

const KUBEADM_ADDONS: readonly string[] = ['coredns', 'kube-proxy'];
/**
 * How long to wait for workloads in kube-system that aren't kubeadm's. After that, a broken one doesn't keep the cluster from being ready.
 */
const OTHER_WORKLOADS_MS = 60_000;

/** The components that use leader election. Each works only while it holds the Lease with its name. */
const LEADERS: readonly string[] = ['kube-controller-manager', 'kube-scheduler'];
/**
 * How long to wait for leader election: twice a Lease's duration. After that, the cluster counts as ready even without working controllers.
 */
const LEADERS_MS = 30_000;

const isTrue = (conditions: readonly { type: string; status: string }[] | undefined, type: string): boolean =>
  conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false;

const startedSince = (pod: Pod, sinceMs: number): boolean =>
  (pod.status?.containerStatuses ?? []).length > 0 &&
  pod.status!.containerStatuses!.every((status) => status.ready && Date.parse(status.state?.running?.startedAt ?? '') >= sinceMs - 1_000);

/** Whether the pod's status still shows containers from before the boot as running. */
const runsSinceBefore = (pod: Pod, sinceMs: number): boolean =>
  (pod.status?.containerStatuses ?? []).some((status) => Date.parse(status.state?.running?.startedAt ?? '') < sinceMs - 1_000);

function podsOf(owner: DaemonSet | Deployment, pods: readonly Pod[]): Pod[] {
  const labels = Object.entries(owner.spec?.selector?.matchLabels ?? { '': '' });
  return pods.filter(
    ({ metadata }) => metadata.namespace === owner.metadata.namespace && labels.every(([key, value]) => metadata.labels?.[key] === value),
  );
}

const isInitializedByCloud = ({ spec, status }: Node): boolean =>
  Boolean(spec?.providerID) &&
  !isTrue(status?.conditions, 'NetworkUnavailable') &&
  !spec?.taints?.some(({ key }) => key.endsWith('/network-unavailable'));

/** Returns a phrase for each thing that isn't ready, or an empty list if the cluster is ready. */
export function whatIsMissing(observed: Observed, expected: Expected): string[] {
  const { nodes, leases, pods, deployments, daemonSets } = observed;
  const missing: string[] = [];
  const hasCloud = daemonSets.some(({ metadata }) => metadata.name === 'cloud-controller-manager');
  for (const name of expected.nodes) {
    const node = nodes.find((candidate) => candidate.metadata.name === name);
    const renewed = Date.parse(leases.find((lease) => lease.metadata.name === name)?.spec?.renewTime ?? '');
    if (!node) missing.push(`node ${name} has not registered`);
    else if (!(renewed >= expected.sinceWallMs)) missing.push(`the kubelet of ${name} has not renewed its lease`);
    else if (!isNodeReady(node)) missing.push(`node ${name} is not Ready`);
    else if (hasCloud && !isInitializedByCloud(node)) missing.push(`node ${name} is waiting for the cloud-controller-manager`);
  }
  const activePods = pods.filter((pod) => !pod.metadata.deletionTimestamp && !isPodTerminal(pod));
  const isOnExpectedNode = (pod: Pod): boolean => expected.nodes.includes(pod.spec?.nodeName ?? '');
  // Don't wait for a pod that's unschedulable or on a powered-off node.
  const isExcused = (pod: Pod): boolean =>
    (pod.spec?.nodeName !== undefined && !isOnExpectedNode(pod)) ||
    (pod.status?.conditions ?? []).some((condition) => condition.type === 'PodScheduled' && condition.reason === 'Unschedulable');
  for (const set of daemonSets) {
    const own = podsOf(set, activePods);
    const ready = own.filter((pod) => isOnExpectedNode(pod) && startedSince(pod, expected.sinceWallMs)).length;
    // kubeadm's DaemonSets must run on every node. Other DaemonSets may select only some nodes, so use the count from their status.
    const desired =
      !KUBEADM_ADDONS.includes(set.metadata.name) && set.status?.observedGeneration ? set.status.desiredNumberScheduled : Infinity;
    const excused = own.filter(isExcused).length;
    const wanted = Math.min(expected.nodes.length, desired - excused);
    if (ready < wanted) missing.push(`daemonset ${set.metadata.name}: ${ready} of ${wanted} ready`);
  }
  for (const deployment of deployments) {
    const own = podsOf(deployment, activePods);
    const ready = own.filter((pod) => isOnExpectedNode(pod) && startedSince(pod, expected.sinceWallMs)).length;
    const wanted = deployment.spec?.replicas ?? 1;
    // With a cloud provider, CoreDNS is unschedulable only until the cloud-controller-manager has initialized a node, so wait for it.
    const excused = own.filter(
      (pod) => isExcused(pod) && !(hasCloud && deployment.metadata.name === 'coredns' && !pod.spec?.nodeName),
    ).length;
    if (ready < Math.max(0, wanted - excused) || own.length < wanted)
      missing.push(`deployment ${deployment.metadata.name}: ${ready} of ${wanted} ready`);
  }
  for (const pod of activePods)
    if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] && isOnExpectedNode(pod) && !startedSince(pod, expected.sinceWallMs))
      missing.push(`static pod ${pod.metadata.name} is not ready`);
  const stale = activePods.filter((pod) => isOnExpectedNode(pod) && runsSinceBefore(pod, expected.sinceWallMs)).length;
  if (stale > 0) missing.push(`${stale} ${stale === 1 ? 'pod still has its' : 'pods still have their'} status from before this boot`);
  return missing;
}

/**
 * Returns the leaders and EndpointSlices that haven't caught up since the boot. `leases` holds the Leases in kube-system.
 * After a power cut, there's no leader until the old Leases expire. Until then nothing is scheduled, and Services (including DNS) point to
 * old pod addresses.
 */
function whatIsBehind(pods: readonly Pod[], leases: readonly Lease[], slices: readonly EndpointSlice[], expected: Expected): string[] {
  const here = pods.filter((pod) => expected.nodes.includes(pod.spec?.nodeName ?? ''));
  const runsHere = (name: string): boolean => here.some(({ metadata }) => metadata.labels?.component === name);
  const leaderless = leases
    .filter(({ spec }) => Date.parse(spec?.renewTime ?? '') < expected.sinceWallMs)
    .map(({ metadata }) => metadata.name)
    .filter((name) => LEADERS.includes(name) && runsHere(name));
  const addressOf = new Map(here.map(({ metadata, status }) => [metadata.uid, status?.podIP]));
  const stale = slices.filter(({ endpoints }) =>
    endpoints?.some(({ targetRef, addresses: [address] }) => (addressOf.get(targetRef?.uid) ?? address) !== address),
  );
  return [
    ...leaderless.map((name) => `${name} has no leader`),
    ...stale.map(({ metadata }) => `endpointslice ${metadata.name} has addresses from before this boot`),
  ];
}

/** Resolves when the cluster is ready. Rejects if no control plane node is on, or at the deadline with a list of what isn't ready. */
export function awaitClusterReady(process: Process, client: RestClient, expected: Expected): Promise<void> {
  if (!expected.hasControlPlane) return Promise.reject(new Error('no control plane is switched on'));
  const { clock, random, telemetry } = process;
  const aborter = new AbortController();
  const options = { client, clock, random, telemetry, trimsManagedFields: true };
  const { addonNamespaces } = expected;
  const ofWorkloads = addonNamespaces ? options : { ...options, namespace: 'kube-system' };
  // These two deadlines need no timer: kubelets renew their Leases regularly, and each renewal makes an informer call `check` again.
  const othersUntilMs = addonNamespaces ? Infinity : clock.monotonicMs() + OTHER_WORKLOADS_MS;
  const leadersUntilMs = addonNamespaces ? 0 : clock.monotonicMs() + LEADERS_MS;
  const isAwaited = ({ metadata }: Deployment | DaemonSet): boolean =>
    (KUBEADM_ADDONS.includes(metadata.name) || clock.monotonicMs() < othersUntilMs) &&
    ['kube-system', ...(addonNamespaces ?? [])].includes(metadata.namespace ?? '');
  const informers = {
    nodes: createInformer(resources.nodes, options),
    leases: createInformer(resources.leases, options),
    slices: createInformer(resources.endpointslices, options),
    pods: createInformer(resources.pods, options),
    deployments: createInformer(resources.deployments, ofWorkloads),
    daemonSets: createInformer(resources.daemonsets, ofWorkloads),
  };
  const leasesIn = (namespace: string): Lease[] =>
    informers.leases.lister.list().filter(({ metadata }) => metadata.namespace === namespace);
  return new Promise((resolve, reject) => {
    let missing: string[] = ['the API server does not answer'];
    telemetry.publishState('cluster', 'starting', { waitingFor: missing });
    const all = Object.values(informers) as unknown as (Informer<KubeObject> & { run(signal: AbortSignal): void })[];
    const stop = clock.after(addonNamespaces ? ADDONS_DEADLINE_MS : READY_DEADLINE_MS, () => {
      aborter.abort();
      if (addonNamespaces) telemetry.publishState('cluster', 'ready', { waitingFor: [] });
      reject(new Error(`${addonNamespaces ? '' : 'the cluster is not ready: '}${missing.join('; ')}`));
    });
    const check = (): void => {
      if (aborter.signal.aborted || !all.every((informer) => informer.hasSynced)) return;
      missing = whatIsMissing(
        {
          nodes: informers.nodes.lister.list(),
          leases: leasesIn('kube-node-lease'),
          pods: informers.pods.lister.list(),
          deployments: informers.deployments.lister.list().filter(isAwaited),
          daemonSets: informers.daemonSets.lister.list().filter(isAwaited),
        },
        expected,
      );
      if (missing.length === 0 && clock.monotonicMs() < leadersUntilMs)
        missing = whatIsBehind(informers.pods.lister.list(), leasesIn('kube-system'), informers.slices.lister.list(), expected);
      telemetry.publishState('cluster', missing.length > 0 ? 'starting' : 'ready', { waitingFor: missing });
      if (missing.length > 0) return;
      stop();
      aborter.abort();
      resolve();
    };
    for (const informer of all) {
      informer.addHandler({ added: check, updated: check, deleted: check });
      informer.run(aborter.signal);
    }
  });
}

const ANSWER_RETRY_MS = 100;

/**
 * Resolves to whether an API server completes a read from etcd within `withinMs`. The result is also false if a user has broken the
 * kubeconfig.
 */
export async function awaitAnswer({ clock }: Process, client: () => RestClient, withinMs: number): Promise<boolean> {
  const endMs = clock.monotonicMs() + withinMs;
  const ask = async (path: string): Promise<number> => {
    // Use the page's user agent, so that lessons don't mistake this request for the learner's.
    const headers = [['user-agent', 'tabernetes-page']] as const;
    const timeoutMs = endMs - clock.monotonicMs();
    const response = await client().request({ method: 'GET', path, headers, timeoutMs });
    await response.text();
    return response.status;
  };
  const answers = async (): Promise<boolean> => {
    const status = await ask('/api/v1/namespaces/default');
    // A 403 also shows that the server works, unless it's denying everything because it hasn't loaded the RBAC roles yet.
    return status === 403 ? (await ask('/readyz/informer-sync')) === 200 : status < 429;
  };
  while (clock.monotonicMs() < endMs) {
    const [answer] = await Promise.allSettled([answers()]);
    if (answer.status === 'fulfilled' && answer.value) return true;
    await clock.sleep(ANSWER_RETRY_MS);
  }
  return false;
}
