/** The READY, STATUS and RESTARTS columns of `kubectl get pods`, which the page shows too. */
import { findCondition, isConditionTrue } from '#apimachinery';
import { isPodReady, isPodTerminal } from './conditions.ts';
import { longRunningContainers, sidecarsOf } from './containers.ts';
import type { ContainerStatus, Pod } from './types.ts';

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

const hasSucceeded = ({ state }: ContainerStatus): boolean => state?.terminated?.exitCode === 0;

function rowStatusesOf(pod: Pod): RowStatuses {
  const all = pod.status?.initContainerStatuses ?? [];
  const isSidecar = (status: ContainerStatus): boolean => sidecarsOf(pod.spec).some(({ name }) => name === status.name);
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

function deletionText(pod: Pod): string | undefined {
  if (!pod.metadata.deletionTimestamp) return undefined;
  if (pod.status?.reason === 'NodeLost') return 'Unknown';
  return isPodTerminal(pod) ? undefined : 'Terminating';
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

/**
 * Returns a pod's state in one word, such as `Running`, `Init:0/1` or `CrashLoopBackOff`. Without `prefersFailure`, as before 1.35, a
 * container that has completed hides the failure of a later one.
 */
export function podStatusText(pod: Pod, { prefersFailure = true } = {}): string {
  const rowStatuses = rowStatusesOf(pod);
  const text = deletionText(pod) ?? rowStatuses.apps.map(whyNotRunning).find(Boolean) ?? initText(pod, rowStatuses) ?? phaseText(pod);
  if (text !== 'Completed') return text;
  // One container has completed, but another may still be serving or have failed.
  const isAnyServing = rowStatuses.apps.some(isServing);
  if (isAnyServing && isPodReady(pod)) return 'Running';
  const failed = prefersFailure ? rowStatuses.apps.find(({ state }) => state?.terminated?.exitCode) : undefined;
  return (failed && exitText(failed)) ?? (isAnyServing ? 'NotReady' : text);
}

/** Returns how many of a pod's app containers and sidecars are ready, such as `1/2`. */
export function readyText(pod: Pod): string {
  const { sidecars, apps } = rowStatusesOf(pod);
  const readySidecars = sidecars.filter((status) => status.started && status.ready && !hasSucceeded(status));
  return `${apps.filter(isServing).length + readySidecars.length}/${longRunningContainers(pod.spec).length}`;
}

/** Counts the restarts of a pod's init containers while it's initializing, and afterward those of its app containers and sidecars. */
export function restartsOf(pod: Pod): { readonly count: number; readonly exitTimes: readonly string[] } {
  const { isInitializing, inits, sidecars, apps } = rowStatusesOf(pod);
  const counted = isInitializing ? inits : [...sidecars, ...apps];
  return {
    count: counted.reduce((sum, { restartCount }) => sum + (restartCount ?? 0), 0),
    exitTimes: counted.flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? []),
  };
}
