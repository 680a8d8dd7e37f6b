/**
 * The node lifecycle controller's decisions as pure functions. They track heartbeats, and compute a node's conditions and taints and a
 * zone's state.
 */
import type { Lease, Node, NodeCondition, Taint } from '#api';
import { quoteGo } from '#stdlib';

/** A node's last observed heartbeat. */
export interface NodeHealth {
  /** When the Lease or the Ready heartbeat last changed, by this controller's monotonic clock. */
  readonly probedMs: number;
  readonly renewTime: string | undefined;
  readonly readyHeartbeat: string | undefined;
}

/** Updates `probedMs` if the node has renewed its Lease or posted a new heartbeat. */
export function observeNode(previous: NodeHealth | undefined, node: Node, lease: Lease | undefined, nowMs: number): NodeHealth {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  const renewTime = lease?.spec?.renewTime as string | undefined;
  const readyHeartbeat = ready?.lastHeartbeatTime as string | undefined;
  if (!previous) return { probedMs: nowMs, renewTime, readyHeartbeat };
  const isAlive = (renewTime ?? '') > (previous.renewTime ?? '') || readyHeartbeat !== previous.readyHeartbeat;
  return isAlive ? { probedMs: nowMs, renewTime, readyHeartbeat } : previous;
}

const MONITORED = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'] as const;

/** Sets an unresponsive node's monitored conditions to Unknown. Returns the same array if they already are. */
export function unknownConditions(node: Node, now: string): readonly NodeCondition[] {
  const current = node.status?.conditions ?? [];
  let next: NodeCondition[] = [...current];
  let changed = false;
  for (const type of MONITORED) {
    const old = current.find((condition) => condition.type === type);
    if (!old) {
      next = [
        ...next,
        {
          type,
          status: 'Unknown',
          reason: 'NodeStatusNeverUpdated',
          message: 'Kubelet never posted node status.',
          lastHeartbeatTime: node.metadata.creationTimestamp,
          lastTransitionTime: now,
        } as NodeCondition,
      ];
      changed = true;
    } else if (old.status !== 'Unknown') {
      next = next.map((condition) =>
        condition.type === type
          ? {
              ...condition,
              status: 'Unknown',
              reason: 'NodeStatusUnknown',
              message: 'Kubelet stopped posting node status.',
              lastTransitionTime: now,
            }
          : condition,
      );
      changed = true;
    }
  }
  return changed ? next : current;
}

/** Returns the status of a node's Ready condition, or Unknown if it has none. */
export function readyStatusOf(node: Node): string {
  return node.status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'Unknown';
}

const TAINT_OF_CONDITION: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: 'node.kubernetes.io/not-ready', Unknown: 'node.kubernetes.io/unreachable' },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
const CONDITION_TAINTS: ReadonlySet<string> = new Set([
  ...Object.values(TAINT_OF_CONDITION).flatMap((taints) => Object.values(taints)),
  UNSCHEDULABLE,
]);

/** Returns the NoExecute taint key for a Ready status, or undefined for a ready node. */
export function noExecuteKeyOf(ready: string): string | undefined {
  return TAINT_OF_CONDITION['Ready']![ready];
}

/** Returns the keys of the NoSchedule taints that a node should have, given its conditions and spec.unschedulable. */
function conditionTaints(node: Node): string[] {
  const keys: string[] = [];
  for (const { type, status } of node.status?.conditions ?? []) {
    const key = TAINT_OF_CONDITION[type]?.[status];
    if (key) keys.push(key);
  }
  if (node.spec?.unschedulable) keys.push(UNSCHEDULABLE);
  return keys;
}

const isEvicting = (taint: Taint): boolean =>
  taint.effect === 'NoExecute' && Object.values(TAINT_OF_CONDITION['Ready']!).includes(taint.key);

/**
 * Returns a node's desired taints, or undefined if they're unchanged. A first NoExecute taint is only added with `mayEvict`, which enforces
 * the zone's rate limit.
 */
export function planTaints(node: Node, mayEvict: boolean, now: string): Taint[] | undefined {
  const current = node.spec?.taints ?? [];
  const wanted = conditionTaints(node);
  const evictKey = noExecuteKeyOf(readyStatusOf(node));
  const isTainted = current.some(isEvicting);
  const next = current.filter((taint) => {
    if (taint.effect === 'NoSchedule' && CONDITION_TAINTS.has(taint.key)) return wanted.includes(taint.key);
    return !isEvicting(taint) || taint.key === evictKey;
  });
  for (const key of wanted)
    if (!next.some((taint) => taint.key === key && taint.effect === 'NoSchedule'))
      next.push({ key, effect: 'NoSchedule', timeAdded: now } as Taint);
  if (evictKey && (mayEvict || isTainted) && !next.some((taint) => taint.key === evictKey && taint.effect === 'NoExecute'))
    next.push({ key: evictKey, effect: 'NoExecute', timeAdded: now } as Taint);
  const isSame = next.length === current.length && next.every((taint) => current.includes(taint));
  return isSame ? undefined : next;
}

export type ZoneState = 'Normal' | 'PartialDisruption' | 'FullDisruption';

const UNHEALTHY_ZONE_THRESHOLD = 0.55;

/** State of a zone from the Ready status of its nodes. */
export function zoneStateOf(ready: readonly string[]): ZoneState {
  const notReady = ready.filter((status) => status !== 'True').length;
  if (ready.length > 0 && notReady === ready.length) return 'FullDisruption';
  return notReady > 2 && notReady / ready.length >= UNHEALTHY_ZONE_THRESHOLD ? 'PartialDisruption' : 'Normal';
}

const EVICTIONS_PER_SECOND = 0.1;
const SECONDARY_EVICTIONS_PER_SECOND = 0.01;
const LARGE_CLUSTER_NODES = 50;

/** Returns how many nodes per second can be tainted NoExecute in a zone. */
export function evictionRate(state: ZoneState, zoneNodes: number): number {
  if (state !== 'PartialDisruption') return EVICTIONS_PER_SECOND;
  return zoneNodes > LARGE_CLUSTER_NODES ? SECONDARY_EVICTIONS_PER_SECOND : 0;
}

export function zoneOf(node: Node): string {
  const labels = node.metadata.labels ?? {};
  const { 'topology.kubernetes.io/region': region = '', 'topology.kubernetes.io/zone': zone = '' } = labels;
  return region || zone ? `${region}:\u0000:${zone}` : '';
}

type ZoneStates = ReadonlyMap<string, ZoneState>;

const isAllDown = (zones: ZoneStates): boolean => zones.size > 0 && [...zones.values()].every((state) => state === 'FullDisruption');

/**
 * Returns the log lines for a change in the zones' states. If the whole cluster goes down or recovers, there is one line instead of one per
 * zone.
 */
export function zoneChangeLines(before: ZoneStates, now: ZoneStates): string[] {
  const line = (what: string): string => `"Controller detected that ${what}" logger="node-lifecycle-controller"`;
  if (now.size === 0) return [];
  if (isAllDown(now)) return isAllDown(before) ? [] : [line('all Nodes are not-Ready. Entering master disruption mode')];
  if (isAllDown(before)) return [line('some Nodes are Ready. Exiting master disruption mode')];
  return [...now]
    .filter(([zone, state]) => before.get(zone) !== state)
    .map(([zone, state]) => `${line('zone is now in new state')} zone=${quoteGo(zone)} newState="${state}"`);
}
