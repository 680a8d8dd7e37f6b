/** Describes what would happen without a component, a machine or a pod, given the cluster's current state. */
import type { LabFault, MachineInfo } from '#lab';
import { withoutTexts } from '#texts/en/without.ts';
import { apiEndpoint, componentOf, displacedBy, etcdLeader, etcdReach, isServing, memberMachines, type PodObject } from '#diagnoses';

export interface ClusterState {
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly faults: readonly LabFault[];
}

const machinesServing = (name: string, { machines }: ClusterState): MachineInfo[] =>
  [...machines.values()].filter((each) => isServing(each, name));

/** Counts the other machines on which this component is serving. */
const othersServing = (name: string, machine: string, seen: ClusterState): number =>
  machinesServing(name, seen).filter((each) => each.name !== machine).length;

/** Whether the control plane can mark a node NotReady. */
function noticesNodeLoss(seen: ClusterState): boolean {
  const isServed = (name: string): boolean => machinesServing(name, seen).length > 0;
  return etcdReach(seen.machines, seen.faults).hasQuorum && isServed('kube-apiserver') && isServed('kube-controller-manager');
}

function describeMemberLoss(machine: string, { machines, faults }: ClusterState): string {
  const { member: words } = withoutTexts();
  const now = etcdReach(machines, faults);
  if (!memberMachines(machines).some(({ name }) => name === machine)) return '';
  if (now.members === 1) return words.only;
  if (!now.hasQuorum) return words.noQuorum(now.together, now.members, now.quorum);
  const own = machines.get(machine);
  const rest = new Map(machines);
  if (own)
    rest.set(machine, { ...own, components: own.components.map((each) => (each.name === 'etcd' ? { ...each, state: 'stopped' } : each)) });
  const { together, members, quorum } = etcdReach(rest, faults);
  if (together < quorum) return words.tooFew(together, members, quorum);
  return etcdLeader(machines.values())?.machine === machine ? words.leader(together) : words.follower(together, members, together - quorum);
}

function describeBalancerLoss(machine: string, seen: ClusterState): string {
  const { machines: words } = withoutTexts();
  const endpoint = apiEndpoint(seen.machines.values());
  if (!endpoint?.holders.some(({ name }) => name === machine)) return words.idleBalancer;
  const hasBackup = ['keepalived', 'kube-vip'].some((name) => othersServing(name, machine, seen) > 0);
  return endpoint.isVirtual && hasBackup ? words.virtualIp : words['load-balancer'];
}

/** Returns an empty string for an unknown component. */
export function describeComponentLoss(name: string, machine: string, seen: ClusterState): string {
  const { components: words } = withoutTexts();
  const others = othersServing(name, machine, seen);
  switch (name) {
    case 'etcd': {
      const loss = describeMemberLoss(machine, seen);
      const isOneOfStacked = seen.machines.get(machine)?.roles.includes('control-plane') && others > 0;
      return loss && isOneOfStacked ? `${loss} ${withoutTexts().member.stacked}` : loss;
    }
    case 'kube-apiserver':
      return others > 0 ? words.apiserver(others) : words.onlyApiserver;
    case 'cloud-controller-manager':
    case 'kube-scheduler':
    case 'kube-controller-manager': {
      const own = words[name];
      if (others === 0) return own.only;
      const component = componentOf(seen.machines.get(machine), name);
      if (displacedBy(component)) return words.displaced;
      return component?.leader === false ? own.standby : own.active;
    }
    case 'kubelet':
      if (seen.machines.get(machine)?.roles.includes('etcd')) return words.kubeletOfEtcd;
      return noticesNodeLoss(seen) ? words.kubelet : withoutTexts().machines.unnoticed;
    case 'containerd':
    case 'lab-cloud':
    case 'kube-proxy':
      return words[name];
    case 'load-balancer':
    case 'haproxy':
      return apiEndpoint(seen.machines.values())?.isVirtual ? words.haproxy : describeBalancerLoss(machine, seen);
    case 'keepalived':
    case 'kube-vip':
      return apiEndpoint(seen.machines.values())?.isVirtual ? describeBalancerLoss(machine, seen) : '';
    default:
      return '';
  }
}

export function describeMachineLoss({ name, roles }: MachineInfo, seen: ClusterState): string {
  const { machines: words } = withoutTexts();
  const isMember = memberMachines(seen.machines).some((each) => each.name === name);
  const workers = [...seen.machines.values()].filter(
    (each) => each.roles.includes('worker') && each.name !== name && isServing(each, 'kubelet'),
  );
  return [
    ...(isMember ? [describeMemberLoss(name, seen)] : []),
    ...roles.map((role) => {
      if (role === 'control-plane') return othersServing('kube-apiserver', name, seen) > 0 ? words.plane : words.onlyPlane;
      if (role === 'worker' && workers.length === 0) return words.onlyWorker;
      if (role === 'worker') return noticesNodeLoss(seen) ? words.worker : words.unnoticed;
      if (role === 'load-balancer') return describeBalancerLoss(name, seen);
      return role === 'workstation' ? words[role] : '';
    }),
  ]
    .filter((sentence) => sentence !== '')
    .join(' ');
}

export function describePodLoss({ metadata }: PodObject): string {
  const { pods: words } = withoutTexts();
  const kind = metadata.ownerReferences?.[0]?.kind ?? '';
  return (words as Readonly<Record<string, string>>)[kind] ?? words.nobody;
}
