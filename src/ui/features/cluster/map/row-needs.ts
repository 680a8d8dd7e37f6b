/** Collects the layout inputs for each row of the map. */
import type { MachineInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import type { RowNeeds } from './layout.ts';
import type { MachineRow } from '../../../model/machine-rows.ts';
import { drawnComponents } from '../../../model/cluster-summary.ts';
import { AGENTS, ENDPOINT_COMPONENTS } from '../../../model/machine-roles.ts';
import { isUrgent, type MachineTag } from './machine-tag.ts';
import type { LineCounter } from './pod-fit.ts';

export function rowNeeds(
  rows: readonly MachineRow[],
  topology: ClusterSpec['topology'] | undefined,
  countLines: LineCounter,
  tagOf: (machine: MachineInfo) => MachineTag,
  hasVersions: boolean,
): RowNeeds[] {
  return rows.map(({ role, machines }) => {
    const drawn = machines.map((machine) => drawnComponents(machine, topology));
    const most = (names: readonly string[]): number => Math.max(...drawn.map((own) => names.filter((name) => own.includes(name)).length));
    return {
      machines: machines.length,
      hasPlane: role === 'control-plane',
      ...(role === 'control-plane' && most(['cloud-controller-manager']) > 0 && { hasCloud: true }),
      hasEtcd: most(['etcd']) > 0,
      fronts: most(ENDPOINT_COMPONENTS),
      hasNoAgents: most(AGENTS) === 0,
      hasNoPods: role === 'host',
      hasFault: machines.some((machine) => isUrgent(tagOf(machine))),
      hasVersions,
      podLines: (linePx, detail) => Math.max(...machines.map(({ name }) => countLines(name, linePx, detail))),
    };
  });
}
