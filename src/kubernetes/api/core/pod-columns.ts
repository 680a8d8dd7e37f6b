// The columns of `kubectl get pods`.
import { findCondition, isConditionTrue, maybeParseTime, type TableRowCondition } from '#apimachinery';
import { humanDuration } from '#stdlib';
import type { Column } from '../kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Container, ContainerStatus, Pod } from '../types.ts';

/** The container statuses from which the READY, STATUS and RESTARTS columns are computed. */
interface RowStatuses {
  /** The init container that the pod is waiting for. */
  readonly blocker: ContainerStatus | undefined;
  readonly isInitializing: boolean;
  /** The init containers up to and including the one that the pod is waiting for. */
  readonly inits: readonly ContainerStatus[];
  readonly sidecars: readonly ContainerStatus[];
  /** The app containers. Empty while the pod is initializing. */
  readonly apps: readonly ContainerStatus[];
}

const sidecarsOf = (pod: Pod): Container[] => pod.spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
const hasSucceeded = ({ state }: ContainerStatus): boolean => state?.terminated?.exitCode === 0;

function rowStatusesOf(pod: Pod): RowStatuses {
  const all = pod.status?.initContainerStatuses ?? [];
  const isSidecar = (status: ContainerStatus): boolean => sidecarsOf(pod).some(({ name }) => name === status.name);
  const blocker = all.find((status) => !hasSucceeded(status) && !(status.started && isSidecar(status)));
  const inits = blocker ? all.slice(0, all.indexOf(blocker) + 1) : all;
  const isInitializing = blocker !== undefined && !isConditionTrue(pod.status?.conditions, 'Initialized');
  const apps = isInitializing ? [] : (pod.status?.containerStatuses ?? []);
  return { blocker, isInitializing, inits, sidecars: inits.filter(isSidecar), apps };
}

function exitText({ state }: ContainerStatus): string | undefined {
  const exit = state?.terminated;
  return exit && (exit.reason || (exit.signal ? `Signal:${exit.signal}` : `ExitCode:${exit.exitCode}`));
}

const whyNotRunning = (status: ContainerStatus): string | undefined => status.state?.waiting?.reason || exitText(status);
const isServing = (status: ContainerStatus): boolean => status.ready && Boolean(status.state?.running) && !whyNotRunning(status);

function readyCell(pod: Pod): string {
  const { sidecars, apps } = rowStatusesOf(pod);
  const readySidecars = sidecars.filter((status) => status.started && status.ready && !hasSucceeded(status));
  return `${apps.filter(isServing).length + readySidecars.length}/${(pod.spec?.containers?.length ?? 0) + sidecarsOf(pod).length}`;
}

function deletionText({ metadata, status }: Pod): string | undefined {
  if (!metadata.deletionTimestamp) return undefined;
  if (status?.reason === 'NodeLost') return 'Unknown';
  return status?.phase === 'Succeeded' || status?.phase === 'Failed' ? undefined : 'Terminating';
}

function initText(pod: Pod, { blocker, inits }: RowStatuses): string | undefined {
  if (!blocker) return undefined;
  const waiting = blocker.state?.waiting?.reason;
  const position = `${inits.length - 1}/${pod.spec?.initContainers?.length ?? 0}`;
  return `Init:${exitText(blocker) ?? (waiting && waiting !== 'PodInitializing' ? waiting : position)}`;
}

function phaseText({ status }: Pod): string {
  const isGated = findCondition(status?.conditions, 'PodScheduled')?.reason === 'SchedulingGated';
  return isGated ? 'SchedulingGated' : status?.reason || status?.phase || '';
}

function statusCell(pod: Pod): string {
  const rowStatuses = rowStatusesOf(pod);
  const text = deletionText(pod) ?? rowStatuses.apps.map(whyNotRunning).find(Boolean) ?? initText(pod, rowStatuses) ?? phaseText(pod);
  if (text !== 'Completed' || !rowStatuses.apps.some(isServing)) return text;
  // One container has completed while another is still serving, so don't show the pod as Completed.
  return isConditionTrue(pod.status?.conditions, 'Ready') ? 'Running' : 'NotReady';
}

function restartsCell(pod: Pod, nowMs: number): string {
  const { isInitializing, inits, sidecars, apps } = rowStatusesOf(pod);
  const counted = isInitializing ? inits : [...sidecars, ...apps];
  const total = counted.reduce((sum, { restartCount }) => sum + (restartCount ?? 0), 0);
  const exitsMs = counted.flatMap(({ lastState }) => maybeParseTime(lastState?.terminated?.finishedAt) ?? []);
  return total > 0 && exitsMs.length > 0 ? `${total} (${humanDuration(nowMs - Math.max(...exitsMs))} ago)` : String(total);
}

function readinessGatesCell(pod: Pod): string {
  const gates = pod.spec?.readinessGates ?? [];
  if (!gates.length) return '<none>';
  return `${gates.filter((gate) => isConditionTrue(pod.status?.conditions, gate.conditionType)).length}/${gates.length}`;
}

export const podColumns: readonly Column<Pod>[] = [
  nameColumn(),
  textColumn('Ready', 'Ready containers out of the total.', readyCell),
  textColumn('Status', 'State of the pod and its containers in one word.', statusCell),
  textColumn('Restarts', 'The number of container restarts, and the time since the last one.', restartsCell),
  ageColumn(),
  textColumn('IP', 'Address of the pod.', (pod) => pod.status?.podIPs?.[0]?.ip || pod.status?.podIP || '<none>', 1),
  textColumn('Node', 'Node it is bound to.', (pod) => pod.spec?.nodeName || '<none>', 1),
  textColumn(
    'Nominated Node',
    'The node where pods are being preempted for this pod.',
    (pod) => pod.status?.nominatedNodeName || '<none>',
    1,
  ),
  textColumn('Readiness Gates', 'Passed readiness gates out of the total.', readinessGatesCell, 1),
];

/** Marks the rows of finished pods as Completed, so that clients can filter them. */
export function podRowConditions(pod: Pod): TableRowCondition[] {
  if (pod.status?.phase === 'Succeeded')
    return [{ type: 'Completed', status: 'True', reason: 'Succeeded', message: 'The pod has completed successfully.' }];
  if (pod.status?.phase === 'Failed') return [{ type: 'Completed', status: 'True', reason: 'Failed', message: 'The pod failed.' }];
  return [];
}
