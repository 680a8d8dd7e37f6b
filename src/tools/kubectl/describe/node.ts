/** `kubectl describe node` shows conditions, capacity, and the requests and limits of the node's pods. */
import { addQuantity, ageOf, formatQuantity, parseQuantity, StatusError, zeroQuantity, type Quantity } from '#apimachinery';
import type { Lease, Node, Pod, Usage } from '#api';
import type { Release } from '#releases';
import { podTotals, taintText } from '#rules';
import { isNotFound } from '../discovery.ts';
import type { Session } from '../session.ts';
import type { Description, DescriptionContext } from './description.ts';
import { amountLines, conditionTable, longTime, labelsAndAnnotations } from './fields.ts';
import { field, header, indent, row, stacked, type Outline } from './outline.ts';

type Amounts = Readonly<Record<string, string | number>>;

/** Returns a pod's total requests or limits. Older releases of kubectl overlook the pod-level amounts. */
function describedTotals({ spec }: Pod, side: 'requests' | 'limits', release: Release): Usage {
  return podTotals(release.has('describeCountsPodResources') ? spec : spec && { ...spec, resources: undefined }, side);
}

function share(amount: Quantity, of: string | number | undefined): number {
  const whole = of === undefined ? 0n : parseQuantity(of).nanos;
  return whole === 0n ? 0 : Number((amount.nanos * 100n) / whole);
}

function usageOutline(pods: readonly Pod[], allocatable: Amounts, { session, nowMs }: DescriptionContext): Outline {
  const usages = pods.map((pod) => ({
    metadata: pod.metadata,
    requests: describedTotals(pod, 'requests', session.release),
    limits: describedTotals(pod, 'limits', session.release),
  }));
  const offered = Object.keys(allocatable)
    .filter((name) => name !== 'pods')
    .sort();
  const withShare = ['cpu', 'memory', 'ephemeral-storage', ...offered.filter((name) => name.startsWith('hugepages-'))];
  /** Returns two table cells: the total requests and the total limits of the pods in `group`, for the resource `name`. */
  const cells = (name: string, group: typeof usages): string[] =>
    (['requests', 'limits'] as const).map((side) => {
      const [first = zeroQuantity, ...others] = group.flatMap((usage) => usage[side][name] ?? []);
      const sum = others.reduce(addQuantity, first);
      return formatQuantity(sum) + (withShare.includes(name) ? ` (${share(sum, allocatable[name])}%)` : '');
    });
  const podRows = usages.map((usage) => {
    const { namespace, name, creationTimestamp } = usage.metadata;
    return row(namespace, name, '', ...cells('cpu', [usage]), ...cells('memory', [usage]), ageOf(creationTimestamp, nowMs));
  });
  return [
    { 'Non-terminated Pods': `(${pods.length} in total)` },
    indent([header(['Namespace', 'Name', '', 'CPU Requests', 'CPU Limits', 'Memory Requests', 'Memory Limits', 'Age']), podRows]),
    {
      'Allocated resources': [
        '(Total limits may be over 100 percent, i.e., overcommitted.)',
        header(['Resource', 'Requests', 'Limits']),
        [...new Set([...withShare, ...offered])].map((name) => row(name, ...cells(name, usages))),
      ],
    },
  ];
}

async function fetchLease(session: Session, name: string): Promise<Outline> {
  try {
    const { spec } = await session.json<Lease>({
      method: 'GET',
      path: `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`,
    });
    const timeText = (time?: string | null): string => (time ? longTime(time) : '<unset>');
    return {
      HolderIdentity: spec?.holderIdentity ?? '<unset>',
      AcquireTime: timeText(spec?.acquireTime),
      RenewTime: timeText(spec?.renewTime),
    };
  } catch (error) {
    if (!isNotFound(error)) throw error;
    return `Failed to get lease: ${(error as Error).message}`;
  }
}

const POOLS_MAX = 10;

interface ResourceSlice {
  readonly spec: { readonly driver: string; readonly pool: { readonly name: string }; readonly devices?: readonly object[] | null };
}

/** Returns a table of the node's device pools. It's empty if the server refuses the list, for example because it has no such kind. */
async function fetchPools(session: Session, name: string): Promise<Outline> {
  if (!session.release.has('describeResourceSlices')) return [];
  let slices: readonly ResourceSlice[];
  try {
    const request = {
      method: 'GET',
      path: '/apis/resource.k8s.io/v1/resourceslices',
      query: { fieldSelector: `spec.nodeName=${name}` },
    } as const;
    slices = (await session.json<{ items: ResourceSlice[] }>(request)).items;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return [];
  }
  const keyOf = ({ spec }: ResourceSlice): string => `${spec.driver}/${spec.pool.name}`;
  const keys = [...new Set(slices.map(keyOf))].sort();
  const rows = keys.slice(0, POOLS_MAX).map((key) => {
    const specs = slices.filter((slice) => keyOf(slice) === key).map(({ spec }) => spec);
    return row(specs[0]!.driver, specs[0]!.pool.name, specs.length, specs.flatMap(({ devices }) => devices ?? []).length);
  });
  const more = keys.length > POOLS_MAX && `...and ${keys.length - POOLS_MAX} more pools`;
  return rows.length === 0 ? [] : [header(['Driver', 'Pool', 'Slices', 'Devices']), rows, more];
}

/** Returns a node's roles, which come from its labels. */
function rolesOf(node: Node): string {
  const prefix = 'node-role.kubernetes.io/';
  const labels = node.metadata.labels ?? {};
  const roles = Object.keys(labels).flatMap((name) =>
    name.startsWith(prefix) && name !== prefix
      ? [name.slice(prefix.length)]
      : name === 'kubernetes.io/role' && labels[name]
        ? [labels[name]]
        : [],
  );
  return roles.sort().join(',') || '<none>';
}

export const describeNode: Description<Node> = async (node, context) => {
  const { metadata, spec, status } = node;
  const { session } = context;
  const lease = await fetchLease(session, metadata.name);
  const fieldSelector = `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`;
  const pods = await session.json<{ items: Pod[] }>({ method: 'GET', path: '/api/v1/pods', query: { fieldSelector, limit: 500 } });
  const info = status?.nodeInfo;
  return [
    {
      Name: metadata.name,
      Roles: rolesOf(node),
      ...labelsAndAnnotations(metadata),
      CreationTimestamp: longTime(metadata.creationTimestamp),
      Taints: stacked(spec?.taints?.map(taintText).sort()),
      Unschedulable: !!spec?.unschedulable,
      Lease: lease,
      'Conditions?': conditionTable(status?.conditions, ['lastHeartbeatTime', 'lastTransitionTime', 'reason', 'message'], 5),
      Addresses: (status?.addresses ?? []).map(({ type, address }) => field(type, address)),
      'Capacity?': amountLines(status?.capacity),
      'Allocatable?': amountLines(status?.allocatable),
      'Node-Local ResourceSlices?': await fetchPools(session, metadata.name),
      'System Info': {
        'Machine ID': info?.machineID,
        'System UUID': info?.systemUUID,
        'Boot ID': info?.bootID,
        'Kernel Version': info?.kernelVersion,
        'OS Image': info?.osImage,
        'Operating System': info?.operatingSystem,
        Architecture: info?.architecture,
        'Container Runtime Version': info?.containerRuntimeVersion,
        'Kubelet Version': info?.kubeletVersion,
        ...(!session.release.has('describeOmitsProxyVersion') && { 'Kube-Proxy Version': info?.kubeProxyVersion }),
      },
      'PodCIDR?': spec?.podCIDR,
      'PodCIDRs?': spec?.podCIDRs?.join(','),
      'ProviderID?': spec?.providerID,
    },
    usageOutline(pods.items, (status?.allocatable ?? status?.capacity ?? {}) as Amounts, context),
  ];
};
