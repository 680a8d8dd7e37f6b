/** Finds the lines on the map that a message between two machines travels along. API traffic is drawn through the load balancer. */
import type { MachineInfo } from '#lab';

/** One line of the route. `isBack` means against the direction of its SVG path. */
export interface Leg {
  readonly link: string;
  readonly isBack: boolean;
}

/** All machines, and the names of the etcd members in the map's order. */
interface Places {
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly members: readonly string[];
}

type Spoke = 'workstation' | 'worker' | 'backend';

/** The line between a machine and the load balancer, by role. `isOut` means that it's drawn starting at the load balancer. */
const SPOKES: Readonly<Record<string, { readonly spoke: Spoke; readonly isOut: boolean }>> = {
  workstation: { spoke: 'workstation', isOut: false },
  worker: { spoke: 'worker', isOut: true },
  'control-plane': { spoke: 'backend', isOut: true },
};

const linkName = (spoke: Spoke, machine: string): string => (spoke === 'workstation' ? 'workstation' : `${spoke}/${machine}`);

/** Returns the direct line between two etcd members. */
function betweenPeers(from: string, to: string, members: readonly string[]): Leg {
  const isBack = members.indexOf(from) > members.indexOf(to);
  return { link: isBack ? `peer/${to}/${from}` : `peer/${from}/${to}`, isBack };
}

/** Returns the route between two machines, which is empty if the map draws none. */
export function legsBetween(from: string, to: string, { machines, members }: Places): readonly Leg[] {
  const role = (name: string): string => machines.get(name)?.roles[0] ?? '';
  const [isFrom, isTo] = [members.includes(from), members.includes(to)];
  if (isFrom && isTo) return [betweenPeers(from, to, members)];
  // Only API servers connect to external etcd.
  if (role(to) === 'etcd') return role(from) === 'control-plane' ? [{ link: `store/${from}/${to}`, isBack: false }] : [];
  if (role(from) === 'etcd') return role(to) === 'control-plane' ? [{ link: `store/${to}/${from}`, isBack: true }] : [];
  const spokeOf = (name: string, isTowards: boolean): Leg | undefined => {
    const found = SPOKES[role(name)];
    return found && { link: linkName(found.spoke, name), isBack: found.isOut === isTowards };
  };
  const isBalancer = (name: string): boolean => role(name) === 'load-balancer';
  const ends = [isBalancer(from) ? undefined : spokeOf(from, true), isBalancer(to) ? undefined : spokeOf(to, false)];
  // Traffic between workers doesn't go through the load balancer.
  const hasServer = [from, to].some((name) => isBalancer(name) || role(name) === 'control-plane');
  return hasServer ? ends.filter((leg) => leg !== undefined) : [];
}
