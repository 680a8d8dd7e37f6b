/** What the rows of the map need room for. Pure. */
import type { ClusterSpec, MachineInfo } from '#lab';
import type { RowNeeds } from './layout.ts';
import type { MachineRow } from './machine-rows.ts';
import { isUrgent, type MachineTag } from './machine-tag.ts';
import type { PodOwner } from './pod-owners.ts';

/** The needs of each row; `owners` by node. */
export function rowNeeds(
  rows: readonly MachineRow[],
  topology: ClusterSpec['topology'] | undefined,
  owners: ReadonlyMap<string, readonly PodOwner[]>,
  tagOf: (machine: MachineInfo) => MachineTag,
): RowNeeds[] {
  return rows.map(({ role, machines }) => ({
    machines: machines.length,
    hasPlane: role === 'control-plane',
    ...(role === 'control-plane' && machines[0]?.isInCloud && { hasCloud: true }),
    hasEtcd: role === 'etcd' || (role === 'control-plane' && topology !== 'external'),
    hasFault: machines.some((machine) => isUrgent(tagOf(machine))),
    podLines: Math.max(0, ...machines.map(({ name }) => owners.get(name)?.length ?? 0)),
  }));
}
