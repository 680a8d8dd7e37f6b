/** What the rows of the map need room for. */
import type { ClusterSpec, MachineInfo } from '#lab';
import type { RowNeeds } from './layout.ts';
import type { MachineRow } from '../../../model/machine-rows.ts';
import { isUrgent, type MachineTag } from './machine-tag.ts';
import type { LineCounter } from './pod-fit.ts';

/** The needs of each row. */
export function rowNeeds(
  rows: readonly MachineRow[],
  topology: ClusterSpec['topology'] | undefined,
  countLines: LineCounter,
  tagOf: (machine: MachineInfo) => MachineTag,
  hasVersions: boolean,
): RowNeeds[] {
  return rows.map(({ role, machines }) => ({
    machines: machines.length,
    hasPlane: role === 'control-plane',
    ...(role === 'control-plane' && machines[0]?.isInCloud && { hasCloud: true }),
    hasEtcd: role === 'etcd' || (role === 'control-plane' && topology !== 'external'),
    hasFault: machines.some((machine) => isUrgent(tagOf(machine))),
    hasVersions,
    podLines: (linePx, detail) => Math.max(...machines.map(({ name }) => countLines(name, linePx, detail))),
  }));
}
