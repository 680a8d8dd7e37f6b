/** What a monitor sees of one call to the core. Everything comes from the public interface and from the member's disk. */
import type { Message, ProposalOutcome } from '#raft';
import type { MessageBody } from '../../../../../src/control-plane/raft/messages.ts';
import type { ConfirmedRead, RaftSettings } from '../../../../../src/control-plane/raft/types.ts';
import type { Host } from '../cluster.ts';

export type Settings = Omit<RaftSettings, 'roles' | 'random' | 'snapshot'>;
export type View = ReturnType<typeof viewOf>;

/** A call's arguments and results. A client's proposal or read is described as a message from the member to itself. */
export interface Call {
  message?: Message;
  target?: number;
  outcome?: ProposalOutcome;
  sent?: readonly Message[];
  reads?: readonly ConfirmedRead[];
}

export interface Step {
  action: string;
  call: Call;
  before: View;
  after: View;
  /** The received message, unless the member has to ignore it. */
  heard: Message | undefined;
  events: string[];
}

/** The member that a rule checks. */
export interface Subject extends Settings {
  host: Host;
  /** The election timeout that the member drew last. */
  timeout: () => number;
  /** Expects a message among the next that the host takes. */
  owe: (to: number, body: MessageBody & Partial<Pick<Message, 'from' | 'term'>>) => void;
  owedReads: ConfirmedRead[];
}

/** A rule returns the function that checks each step of one member. That function may keep state between steps. */
export type Rule = (subject: Subject) => (step: Step) => void;

export function viewOf({ raft, disk, draws, writeInProgress }: Host) {
  const { role, term, vote, leader, commit, applied, firstIndex, lastIndex, durableIndex, ticksWaited, transferTarget } = raft;
  const { voters, learners } = raft.configuration;
  /** The log's terms by index, with holes where it's compacted. */
  const terms: number[] = [];
  for (let index = firstIndex - 1; index <= lastIndex; index++) terms[index] = raft.termAt(index)!;
  const isVoteStored = disk.term === term && disk.vote === vote;
  const hasSnapshotToApply = applied < firstIndex - 1;
  // prettier-ignore
  return {
    role, term, vote, leader, commit, applied, firstIndex, lastIndex, durableIndex, ticksWaited, transferTarget,
    voters, learners, terms, isVoteStored, hasSnapshotToApply, draws, writeInProgress,
  };
}

/** Throws unless `actual` equals the expected value, which is `true` if it's omitted. */
export function must(sentence: string, actual: unknown, expected: unknown = true): void {
  if (actual === expected || JSON.stringify(actual) === JSON.stringify(expected)) return;
  throw new Error(`A member must ${sentence}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}.`);
}

export const isFromLeader = (message?: Message) => ['append', 'heartbeat', 'snapshot'].includes(message?.type ?? '');
export const isMajority = ({ voters }: View, has: (id: number) => boolean) => voters.filter(has).length * 2 > voters.length;
export const othersOf = ({ voters, learners }: View, id: number) => [...voters, ...learners].filter((other) => other !== id);

/** The last index up to `index` whose entry is compacted or has at most this term. */
export const lastUpTo = ({ terms }: View, index: number, term: number) => terms.findLastIndex((own, at) => at <= index && !(own > term));

export function hasUnappliedChange({ raft }: Host, upTo: number): boolean {
  for (let index = raft.applied + 1; index <= upTo; index++) if (raft.entryAt(index)?.kind === 'conf') return true;
  return false;
}
