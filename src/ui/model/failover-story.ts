/**
 * Narrates an etcd failover from the observed cluster state: the loss of the leader, the election, quorum changes, how the load balancer
 * and Lease holders react, and the member's return. It stores message references, which are translated when they're shown.
 */
import type { LabFault, MachineInfo } from '#lab';
import { storyTexts } from '#texts/en/story.ts';
import { formatMessage, type MessageRef } from '#texts/message-ref.ts';
import {
  componentOf,
  etcdLeader,
  etcdReach,
  isNode,
  isServing,
  isUp,
  memberMachines,
  reachOf,
  stateStyle,
  type EtcdReach,
} from '#diagnoses';
import { apiPath, holdersOf } from './api-path.ts';

/** An etcd leader, and the components that hold their Lease on its machine (`kube-scheduler`, `kube-controller-manager`). */
export interface Leadership {
  readonly machine: string;
  readonly term: number;
  readonly held: readonly string[];
}

type StoryMessage = MessageRef<ReturnType<typeof storyTexts>['sentences']>;

/** One event in the failover. `afterMs` is the lab time since the loss, and each key appears once. */
export interface StoryStep {
  readonly key: string;
  readonly afterMs: number;
  readonly messages: readonly StoryMessage[];
}

/**
 * The phase of a failover. `waiting`: there's no new leader with a quorum yet. `led`: a new leader has a quorum. `returning`: the lost
 * member can rejoin. `over`: it has rejoined.
 */
type StoryPhase = 'waiting' | 'led' | 'returning' | 'over';

/** Why the leader was lost: its power, its network links, its process, or too many other members being down. */
export type Loss = 'power' | 'links' | 'process' | 'others';

export interface FailoverStory {
  readonly lost: Leadership;
  readonly loss: Loss;
  /** When the leader was lost, on the lab's wall clock. */
  readonly lostAtMs: number;
  readonly phase: StoryPhase;
  /** The quorum state at the last update. */
  readonly hasQuorum: boolean;
  /** The first member that was seen asking for votes. */
  readonly firstCandidate?: string;
  readonly steps: readonly StoryStep[];
}

interface ClusterSnapshot {
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly faults: readonly LabFault[];
  /** Names of Nodes that are Ready. */
  readonly readyNodes: ReadonlySet<string>;
  /** The current time on the lab's wall clock. */
  readonly nowMs: number;
}

const LEASED = ['kube-scheduler', 'kube-controller-manager'] as const;

/** Returns the current etcd leader, with the Leases that its machine holds. */
export function leadershipOf(machines: ReadonlyMap<string, MachineInfo>): Leadership | undefined {
  const leader = etcdLeader(machines.values());
  if (!leader) return undefined;
  const held = LEASED.filter((name) => componentOf(machines.get(leader.machine), name)?.leader === true);
  return { ...leader, held };
}

/** How the leader was lost; undefined while it can still lead. */
function lossOf({ machine: name }: Leadership, { machines, faults }: ClusterSnapshot): Loss | undefined {
  const machine = machines.get(name);
  if (!machine) return undefined;
  if (machine.state === 'off' || machine.state === 'down') return 'power';
  if (machine.state === 'frozen' || ['frozen', 'failed', 'off'].includes(stateStyle(componentOf(machine, 'etcd')?.state ?? 'off').tone))
    return 'process';
  const { quorum, hasQuorum } = etcdReach(machines, faults);
  if (!isServing(machine, 'etcd') || reachOf(name, machines, faults) >= quorum) return undefined;
  if (reachOf(name, machines, []) >= quorum) return 'links';
  return hasQuorum ? undefined : 'others';
}

function begin(led: Leadership, loss: Loss, { machines, faults, nowMs }: ClusterSnapshot): FailoverStory {
  const reach = etcdReach(machines, faults);
  const { hasQuorum, together } = reach;
  const timeoutsMs = memberMachines(machines)
    .filter((each) => each.name !== led.machine && isServing(each, 'etcd'))
    .map((each) => Number(componentOf(each, 'etcd')?.facts?.['electionMs']));
  // Raft picks each member's timeout at random, between its --election-timeout and twice that.
  const then: StoryMessage = hasQuorum
    ? ['waits', together, Math.min(...timeoutsMs), 2 * Math.max(...timeoutsMs)]
    : ['tooFew', together, reach.members, reach.quorum];
  const steps = [{ key: 'lost', afterMs: 0, messages: [['lost', loss, led.machine, led.term], then] as const }];
  return { lost: led, loss, lostAtMs: nowMs, phase: 'waiting', hasQuorum, steps };
}

type KeyedMessage = readonly [key: string, messages: StoryMessage];

/** Returns a member that is asking for votes, and could get a quorum. */
function candidateOf({ lost }: FailoverStory, { machines }: ClusterSnapshot, { hasQuorum }: EtcdReach): string | undefined {
  if (!hasQuorum) return undefined;
  const others = memberMachines(machines).filter((each) => each.name !== lost.machine && isServing(each, 'etcd'));
  return others.find((each) => /candidate/.test(componentOf(each, 'etcd')?.raft?.role ?? ''))?.name;
}

/** Returns the messages about a newly elected leader. */
function electionMessages(
  { lost, lostAtMs, firstCandidate, steps }: FailoverStory,
  { machines, nowMs }: ClusterSnapshot,
  { hasQuorum, together, members }: EtcdReach,
): KeyedMessage[] {
  const leader = etcdLeader(machines.values());
  if (!leader || leader.term <= lost.term || !hasQuorum) return [];
  const updates: KeyedMessage[] = [];
  const isFirstLeader = !steps.some(({ messages }) => messages[0]?.[0] === 'elected');
  if (isFirstLeader && firstCandidate !== undefined && firstCandidate !== leader.machine)
    updates.push(['asks-too', ['asksToo', firstCandidate, leader.machine]]);
  updates.push([`led/${leader.term}`, ['elected', leader.machine, leader.term, nowMs - lostAtMs, together, members]]);
  return updates;
}

/** Returns a message once the load balancer in use leaves out the lost machine, and still has another API server. */
function balancerMessages(lost: string, machines: ClusterSnapshot['machines']): KeyedMessage[] {
  const backends = holdersOf(apiPath(machines.values()))[0]?.backends ?? [];
  const healthy = backends.filter(({ isHealthy }) => isHealthy).length;
  const isLeftOut = backends.some(({ machine, isHealthy }) => machine === lost && !isHealthy);
  return isLeftOut && healthy > 0 ? [['backends', ['backends', healthy, backends.length]]] : [];
}

/** Returns the messages about the load balancer's backends, Lease takeovers, and the lost node becoming NotReady. */
function reactionMessages(
  { lost }: FailoverStory,
  { machines, readyNodes }: ClusterSnapshot,
  isAway: boolean,
  hasQuorum: boolean,
): KeyedMessage[] {
  const updates: KeyedMessage[] = [];
  const isBackend = machines.get(lost.machine)?.roles.includes('control-plane') === true;
  if (hasQuorum && isAway) updates.push(...balancerMessages(lost.machine, machines));
  for (const name of lost.held) {
    const holder = [...machines.values()].find(
      (each) => each.name !== lost.machine && isUp(each) && componentOf(each, name)?.leader === true,
    );
    if (holder) updates.push([`lease/${name}`, ['leaseTaken', name, holder.name]]);
  }
  if (isBackend && isNode(machines.get(lost.machine)!) && isAway && readyNodes.size > 0 && !readyNodes.has(lost.machine))
    updates.push(['not-ready', ['notReady', lost.machine]]);
  return updates;
}

/** Returns the messages about the lost member's return. */
function rejoinMessages({ lost, loss, phase }: FailoverStory, { machines, readyNodes }: ClusterSnapshot, isAway: boolean): KeyedMessage[] {
  const machine = machines.get(lost.machine);
  if (!machine || isAway) return [];
  const updates: KeyedMessage[] = [['returns', ['returns', loss, lost.machine]]];
  const leader = etcdLeader(machines.values());
  const etcd = componentOf(machine, 'etcd');
  if (loss !== 'others' && isServing(machine, 'etcd') && etcd?.raft?.role === 'follower' && leader)
    updates.push(['follows', ['follows', lost.machine, leader.machine, etcd.raft.commit, loss !== 'links']]);
  const isBackend = machine.roles.includes('control-plane');
  const isBack =
    leader &&
    isServing(machine, 'etcd') &&
    (!isBackend || (isServing(machine, 'kube-apiserver') && (!isNode(machine) || readyNodes.has(lost.machine))));
  if (!isBack || phase !== 'returning') return updates;
  const end: StoryMessage =
    loss === 'others'
      ? ['writesResume', leader.machine]
      : leader.machine === lost.machine
        ? ['leadsAgain', lost.machine]
        : ['isBack', lost.machine, leader.machine];
  return [...updates, ['over', end]];
}

/** Returns a message if the quorum was lost or regained. That can happen several times, so each change gets its own key. */
function quorumMessages({ hasQuorum, steps }: FailoverStory, reach: EtcdReach): KeyedMessage[] {
  if (reach.hasQuorum === hasQuorum) return [];
  const messages: StoryMessage = reach.hasQuorum
    ? ['quorumBack', reach.together, reach.members]
    : ['quorumLost', reach.together, reach.members, reach.quorum];
  return [[`quorum/${steps.length}`, messages]];
}

/** Returns the failover's next phase. It goes back from `led` to `waiting` if the leader or the quorum is lost again. */
function phaseAfter({ phase }: FailoverStory, fresh: readonly KeyedMessage[], canLead: boolean): StoryPhase {
  const keys = fresh.map(([key]) => key);
  if (keys.includes('over')) return 'over';
  if (phase === 'returning' || keys.includes('returns')) return 'returning';
  return canLead ? 'led' : 'waiting';
}

/** Updates the story, and returns the same object if nothing has changed. The parameter `led` is the last known leader. */
export function followFailover(
  story: FailoverStory | undefined,
  led: Leadership | undefined,
  snapshot: ClusterSnapshot,
): FailoverStory | undefined {
  const isNew = led !== undefined && (story === undefined || led.term > story.lost.term || story.phase === 'over');
  const loss = isNew ? lossOf(led, snapshot) : undefined;
  const isUnderWay = story !== undefined && story.phase !== 'over';
  // If a new leader loses its quorum during a failover, that continues the current story.
  if (led && loss && !(loss === 'others' && isUnderWay)) return begin(led, loss, snapshot);
  if (!isUnderWay) return story;
  const reach = etcdReach(snapshot.machines, snapshot.faults);
  const isAway = lossOf(story.lost, snapshot) !== undefined;
  const firstCandidate = story.firstCandidate ?? candidateOf(story, snapshot, reach);
  const candidateMessages: KeyedMessage[] = firstCandidate === undefined ? [] : [['asks', ['asks', firstCandidate]]];
  const updates = [
    ...quorumMessages(story, reach),
    ...candidateMessages,
    ...electionMessages(story, snapshot, reach),
    ...reactionMessages(story, snapshot, isAway, reach.hasQuorum),
    ...rejoinMessages(story, snapshot, isAway),
  ];
  const fresh = updates.filter(([key]) => !story.steps.some((step) => step.key === key));
  const leader = etcdLeader(snapshot.machines.values());
  const phase = phaseAfter(story, fresh, reach.hasQuorum && leader !== undefined && leader.term > story.lost.term);
  if (fresh.length === 0 && phase === story.phase) return story;
  const afterMs = snapshot.nowMs - story.lostAtMs;
  return {
    ...story,
    phase,
    hasQuorum: reach.hasQuorum,
    firstCandidate,
    steps: [...story.steps, ...fresh.map(([key, messages]) => ({ key, afterMs, messages: [messages] }))],
  };
}

/** The story times an election by when the page heard of it, which can be after a write that needed the new leader. */
export function electedNoLaterThan(message: StoryMessage, writtenAfterMs: number): StoryMessage {
  if (message[0] !== 'elected') return message;
  const [key, machine, term, afterMs, together, members] = message;
  return [key, machine, term, Math.min(afterMs, writtenAfterMs), together, members];
}

export const stepText = ({ messages }: Pick<StoryStep, 'messages'>): string =>
  messages.map((each) => formatMessage(storyTexts().sentences, each)).join(' ');
