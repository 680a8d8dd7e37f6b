/** Sorts the machines into the map's rows, and collects each row's layout inputs. */
import type { MachineInfo } from '#lab';
import { AGENTS, ENDPOINT_COMPONENTS, machineRows, type MachineRow } from '#diagnoses';
import { LOOPS, type DrawnParts } from './drawn-parts.ts';
import type { RowNeeds } from './layout.ts';
import type { ApiPath } from '../../../model/api-path.ts';
import type { LineCounter } from './pod-fit.ts';

/**
 * Returns the map's rows. Load balancers, including the lab's own once it's no longer the endpoint, are above the control plane. If the
 * endpoint bypasses them all, they count as hosts, because its lines would seem to lead through them.
 */
export function mapRows(machines: readonly MachineInfo[], { kind, entries }: ApiPath): MachineRow[] {
  const balancers = machines.filter(({ roles }) => roles[0] === 'load-balancer' && (kind !== 'lab' || roles.includes('host')));
  const isOnPath = ({ name }: MachineInfo): boolean => entries.some(({ machine, role }) => machine === name && role !== 'unused');
  const roles: MachineInfo['roles'] = kind === 'direct' || balancers.some(isOnPath) ? ['load-balancer', 'host'] : ['host'];
  return machineRows(machines.map((machine) => (balancers.includes(machine) ? { ...machine, roles } : machine)));
}

export function rowNeeds(rows: readonly MachineRow[], parts: DrawnParts, countLines: LineCounter, hasVersions: boolean): RowNeeds[] {
  return rows.map(({ role, machines }) => {
    const drawn = machines.map((machine) => parts.componentsOn(machine));
    const most = (names: readonly string[]): number => Math.max(...drawn.map((own) => names.filter((name) => own.includes(name)).length));
    return {
      machines: machines.length,
      role,
      hasServer: most(['kube-apiserver']) > 0,
      hasEtcd: most(['etcd']) > 0,
      loops: most(LOOPS),
      fronts: most(ENDPOINT_COMPONENTS),
      agents: most(AGENTS),
      mayHavePods: machines.some((machine) => parts.mayHavePods(machine)),
      hasVersions,
      podLines: (linePx, detail) => Math.max(...machines.map(({ name }) => countLines(name, linePx, detail))),
    };
  });
}
