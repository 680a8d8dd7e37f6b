/** Explains what a link between two machines carries in a kubeadm cluster, and what happens when it's cut. */
import type { LabFault, MachineInfo } from '#lab';
import { explanationTexts } from '../i18n/en/explanations.ts';
import { withoutTexts } from '../i18n/en/without.ts';
import { etcdLeader } from './cluster-summary.ts';
import { etcdReach, isServing, memberMachines, reachOf } from './etcd-reach.ts';
import { linkBetween } from './fault-groups.ts';
import type { ClusterState } from './without.ts';

/** A link's purpose. `from` is the client, and `to` is the server. */
interface Link {
  readonly kind: keyof ReturnType<typeof explanationTexts>['links'];
  readonly from: MachineInfo;
  readonly to: MachineInfo;
}

const KINDS = [
  ['station', 'workstation', 'load-balancer'],
  ['backend', 'load-balancer', 'control-plane'],
  ['worker', 'worker', 'load-balancer'],
  ['store', 'control-plane', 'etcd'],
  ['kubelet', 'control-plane', 'worker'],
  ['pods', 'worker', 'worker'],
] as const;

function linkOf(a: MachineInfo, b: MachineInfo, { machines }: ClusterState): Link {
  const members = memberMachines(machines).map(({ name }) => name);
  if (members.includes(a.name) && members.includes(b.name)) return { kind: 'raft', from: a, to: b };
  for (const [kind, asks, answers] of KINDS)
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const)
      if (from.roles.includes(asks) && to.roles.includes(answers)) return { kind, from, to };
  return { kind: 'nothing', from: a, to: b };
}

export const linkSentence = (a: MachineInfo, b: MachineInfo, seen: ClusterState): string =>
  explanationTexts().links[linkOf(a, b, seen).kind];

const isCut = (faults: readonly LabFault[], a: MachineInfo, b: MachineInfo): boolean => linkBetween(faults, a.name, b.name)?.down === true;

function describeRaftLinkLoss(a: MachineInfo, b: MachineInfo, { machines, faults }: ClusterState): string {
  const { links: words } = withoutTexts();
  const then: readonly LabFault[] = [...faults, { kind: 'link', from: a.name, to: b.name, fault: { down: true } }];
  const { together, members, quorum, hasQuorum } = etcdReach(machines, then);
  if (!hasQuorum) return words.quorumLost(together, members);
  const leader = [a, b].find(({ name }) => name === etcdLeader(machines.values())?.machine);
  if (!leader) return words.besideLeader;
  const reached = reachOf(leader.name, machines, then);
  return reached < quorum ? words.leaderLost : words.followerLost(reached, members);
}

/** Describes the effect of cutting a link. */
export function describeLinkLoss(a: MachineInfo, b: MachineInfo, seen: ClusterState): string {
  const { links: words } = withoutTexts();
  const { kind, from, to } = linkOf(a, b, seen);
  /** Counts the serving instances of `component` that `end` can reach, apart from the one on `except`. */
  const others = (component: string, end: MachineInfo, except: MachineInfo): number =>
    [...seen.machines.values()].filter((each) => each !== except && isServing(each, component) && !isCut(seen.faults, end, each)).length;
  switch (kind) {
    case 'raft':
      return describeRaftLinkLoss(from, to, seen);
    case 'backend':
      return words.backend(others('kube-apiserver', from, to));
    case 'store':
      return others('etcd', from, to) > 0 ? words.store : words.onlyStore;
    default:
      return words[kind];
  }
}
