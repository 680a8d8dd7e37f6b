/** The cluster as the map draws it in one step of an election. Pure. */
import type { ComponentInfo, MachineInfo } from '#lab';
import type { Spot } from '../../../model/spots.ts';
import type { DrawnCluster } from '../../../state/lab/shown-picture.svelte.ts';
import type { ElectionBeat } from './election-beats.ts';
import type { MemberRole } from './recording.ts';

function inRole({ raft, leader: _leader, ...etcd }: ComponentInfo, role: MemberRole, term: number | undefined): ComponentInfo {
  return role === 'lost' || !raft ? etcd : { ...etcd, raft: { ...raft, role, term: term ?? raft.term } };
}

/** Gives the members the roles that they have in a step. */
export function withRoles(machines: DrawnCluster['machines'], roles: ElectionBeat['roles'], term?: number): DrawnCluster['machines'] {
  const withRole = (machine: MachineInfo): MachineInfo => {
    const role = roles[machine.name];
    if (!role) return machine;
    return { ...machine, components: machine.components.map((each) => (each.name === 'etcd' ? inRole(each, role, term) : each)) };
  };
  return new Map([...machines].map(([name, machine]) => [name, withRole(machine)]));
}

/** `then` has the machines and faults from when the leader was lost, if the page saw that. */
export function clusterAt(
  { roles, term }: ElectionBeat,
  now: DrawnCluster,
  then: Pick<DrawnCluster, 'machines' | 'faults'> = now,
): DrawnCluster {
  const { spec, nowMs, versions, pods, nodes, leases } = now;
  return { spec, nowMs, versions, pods, nodes, leases, machines: withRoles(then.machines, roles, term), faults: then.faults };
}

/** The members that take part stand out, and the one that acts most of all. */
export function spotsOf({ actor, others, roles }: ElectionBeat): Spot[] {
  const taking = Object.keys(roles).flatMap((name) => (roles[name] === 'lost' ? [] : `${name}/etcd`));
  return [actor, ...others].map(({ target, note }) => {
    const emphasis = target === actor.target ? 'acting' : 'lit';
    return { target, note: note || undefined, emphasis: taking.includes(target) ? emphasis : 'quiet' };
  });
}
