/** The texts that narrate an etcd failover. See model/failover-story.ts. */
import { defineTexts } from '../active-language.svelte.ts';

const seconds = (ms: number): string => (Math.max(0, ms) / 1_000).toFixed(1);
const tooFew = (together: number, members: number, quorum: number): string =>
  `${together === 0 ? 'No member is' : `Only ${together} of ${members} members are`} available, and quorum is ${quorum}. etcd can't elect a leader or accept writes until enough members return.`;

/** The first sentence of a failover, keyed by how the leader was lost. */
const lost = {
  power: (machine: string, term: number) => `${machine}, the etcd leader in term ${term}, has lost power.`,
  links: (machine: string, term: number) =>
    `${machine}, the etcd leader in term ${term}, can't reach a quorum. It can't commit anything, and it steps down when it notices.`,
  process: (machine: string, term: number) => `etcd on ${machine}, the leader in term ${term}, has stopped running.`,
  others: (machine: string, term: number) => `${machine} was the etcd leader in term ${term}, but too many other members are down.`,
};
const returns = {
  power: (machine: string) => `${machine} has power again and is booting from its disk.`,
  links: (machine: string) => `${machine} can reach the other members again.`,
  process: (machine: string) => `etcd on ${machine} is running again.`,
  others: (_machine: string) => 'Enough members are back.',
};
type Loss = keyof typeof lost;

export const english = {
  sentences: {
    lost: (loss: Loss, machine: string, term: number) => lost[loss](machine, term),
    returns: (loss: Loss, machine: string) => returns[loss](machine),
    waits: (others: number, fromMs: number, toMs: number) =>
      `The other ${others} members stop receiving heartbeats and wait for their election timeout, between ${fromMs / 1_000} and ${toMs / 1_000}\u00a0s.`,
    tooFew,
    quorumLost: (together: number, members: number, quorum: number) => `etcd has lost quorum. ${tooFew(together, members, quorum)}`,
    quorumBack: (together: number, members: number) =>
      `${together} of ${members} members are available again. That's a quorum, so they can elect a leader.`,
    asks: (machine: string) => `The election timeout expires on ${machine}, so it requests the other members' votes.`,
    asksToo: (first: string, machine: string) => `${first} hasn't won, and the election timeout has expired on ${machine} too.`,
    elected: (machine: string, term: number, afterMs: number, together: number, members: number) =>
      `${machine} is elected leader for term ${term}, ${seconds(afterMs)}\u00a0s after the failure. ${together} of ${members} members form a quorum, so writes resume and no committed write is lost.`,
    backends: (healthy: number, all: number) =>
      `The load balancer sends requests to ${healthy} of ${all} API servers from now on, so kubectl no longer has to wait for the failed one.`,
    leaseTaken: (component: string, machine: string) =>
      `The ${component} lease has expired. The standby on ${machine} has acquired it and is now active.`,
    notReady: (machine: string) => `The node ${machine} is NotReady, because its kubelet has stopped renewing its lease.`,
    follows: (machine: string, leader: string, entry: number, hadEnded: boolean) =>
      `etcd on ${machine} ${hadEnded ? 'has recovered its log and ' : ''}is following ${leader}. Its log is at entry ${entry}.`,
    writesResume: (leader: string) => `${leader} is the leader, and writes have resumed.`,
    leadsAgain: (machine: string) => `${machine} is back, and it's the leader again.`,
    isBack: (machine: string, leader: string) =>
      `${machine} is back. ${leader} stays the leader until it fails, shuts down or transfers its leadership.`,
  },
  seconds: (ms: number) => `${seconds(ms)} s`,
  sinceLoss: (ms: number) => `${seconds(ms)} s since the failure`,
  heads: { noQuorum: 'No quorum', waiting: 'No leader', led: 'The cluster survived', returning: 'Recovering', over: 'etcd has recovered' },
  steps: 'Failover timeline',
  replay: 'Replay the election',
  switchOn: (machine: string) => `Power on ${machine}`,
  heal: 'Restore the network',
};

export const storyTexts = defineTexts('story', english);
