/** Counts a starting cluster's etcd voters, and how many of them are powered on. */
import type { MachineInfo } from '../api/lab.ts';
import { HAS_ENDED } from '../machines/lab-machine.ts';

export interface VoterCount {
  readonly members: number;
  readonly present: number;
  /** Whether the counts come from etcd's member list. Until a member reports that list, machines are counted by their role. */
  readonly isReported: boolean;
}

export const runsApiServer = ({ components }: MachineInfo): boolean =>
  components.some(({ name, state }) => name === 'kube-apiserver' && !HAS_ENDED.test(state));

export function countVoters(all: readonly MachineInfo[], namesOn: readonly string[], role: 'control-plane' | 'etcd'): VoterCount {
  const on = all.filter(({ name }) => namesOn.includes(name));
  const hasRole = ({ roles }: MachineInfo): boolean => roles.includes(role);
  // Use the member list of the most up-to-date etcd on a control plane node or etcd host. Any other etcd may belong to another cluster.
  const [newest] = on
    .filter((machine) => hasRole(machine) || runsApiServer(machine))
    .flatMap(({ components }) => components.filter(({ membership, state }) => membership?.members.length && !HAS_ENDED.test(state)))
    .sort((a, b) => (b.raft?.applied ?? 0) - (a.raft?.applied ?? 0));
  if (!newest) return { members: all.filter(hasRole).length, present: on.filter(hasRole).length, isReported: false };
  const voters = newest.membership!.members.filter(({ isLearner }) => !isLearner);
  const present = voters.filter((voter) =>
    on.some(
      ({ name, address, components }) =>
        name === voter.name ||
        voter.peerUrls.some((url) => url.includes(`//${address}:`) || url.includes(`//${name}:`)) ||
        components.some(({ membership }) => membership?.id === voter.id),
    ),
  );
  return { members: voters.length, present: present.length, isReported: true };
}
