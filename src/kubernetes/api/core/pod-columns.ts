// The columns of `kubectl get pods`.
import { isConditionTrue, maybeParseTime, type TableRowCondition } from '#apimachinery';
import { podStatusText, readyText, restartsOf } from '#rules';
import { humanDuration } from '#stdlib';
import type { Column } from '../kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Pod } from '../types.ts';

function restartsCell(pod: Pod, nowMs: number): string {
  const { count, exitTimes } = restartsOf(pod);
  const exitsMs = exitTimes.flatMap((time) => maybeParseTime(time) ?? []);
  return count > 0 && exitsMs.length > 0 ? `${count} (${humanDuration(nowMs - Math.max(...exitsMs))} ago)` : String(count);
}

function readinessGatesCell(pod: Pod): string {
  const gates = pod.spec?.readinessGates ?? [];
  if (!gates.length) return '<none>';
  return `${gates.filter((gate) => isConditionTrue(pod.status?.conditions, gate.conditionType)).length}/${gates.length}`;
}

const statusColumn = (prefersFailure: boolean): Column<Pod> =>
  textColumn('Status', 'State of the pod and its containers in one word.', (pod) => podStatusText(pod, { prefersFailure }));

export const podColumns: readonly Column<Pod>[] = [
  nameColumn(),
  textColumn('Ready', 'Ready containers out of the total.', readyText),
  { ...statusColumn(false), until: 'podStatusPrefersFailure' },
  { ...statusColumn(true), since: 'podStatusPrefersFailure' },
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
