/** Finds the recorded moments at which etcd lost its quorum. Pure. */
import type { LabFault, MachineInfo } from '#lab';
import { etcdReach } from '#diagnoses';

export interface ClusterMoment {
  readonly wallMs: number;
  readonly machines: Iterable<readonly [string, MachineInfo]>;
  readonly faults: readonly LabFault[];
}

/** Returns for each moment whether etcd has no quorum, but had one at the moment before. A lone member is just down. */
export function losesQuorum(moments: readonly ClusterMoment[]): boolean[] {
  const reaches = moments.map(({ machines, faults }) => etcdReach(new Map(machines), faults));
  return reaches.map(({ hasQuorum, members }, at) => members > 1 && !hasQuorum && reaches[at - 1]?.hasQuorum === true);
}
