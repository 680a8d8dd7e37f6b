/** Finds the recorded moments at which etcd lost its quorum. Pure. */
import type { LabFault, MachineInfo } from '#lab';
import { etcdReach } from '#diagnoses';

export interface ClusterMoment {
  readonly wallMs: number;
  readonly machines: Iterable<readonly [string, MachineInfo]>;
  readonly faults: readonly LabFault[];
}

/** Returns for each moment whether etcd has no quorum, but had one at the moment before. */
export function losesQuorum(moments: readonly ClusterMoment[]): boolean[] {
  const hasQuorum = moments.map(({ machines, faults }) => etcdReach(new Map(machines), faults).hasQuorum);
  return hasQuorum.map((hasOne, at) => !hasOne && hasQuorum[at - 1] === true);
}
