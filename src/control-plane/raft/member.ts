/**
 * One member's state, like the "State" box in Figure 2 of the paper. The other files are rules that change this state. Most messages aren't
 * queued, but derived from the state when the host asks for them. State that belongs to one term or role is in its own object, which is
 * dropped when the term or role ends, so that no unfinished work outlives it.
 */
import { Log } from './log.ts';
import type { Message, MessageBody } from './messages.ts';
import { NONE } from './types.ts';
import type { Configuration, ConfirmedRead, RaftId, RaftSettings, Role, Snapshot, StoredState, Write } from './types.ts';

/** The most messages or reads that a queue holds. Dropping the excess is safe, because the network could have lost it too. */
const MAX_QUEUE_LENGTH = 16_384;

/** The state of one member, which the paper calls a server. */
export interface Member {
  readonly id: RaftId;
  readonly settings: RaftSettings;

  term: number;
  vote: RaftId;
  log: Log;
  commit: number;
  applied: number;
  configuration: Configuration;
  /** A leader's snapshot that has replaced the log in memory, but isn't stored and applied yet. */
  receivedSnapshot?: Snapshot | undefined;

  /** The state that would survive a crash. The disk matches the in-memory log up to `index`. */
  durable: { readonly term: number; readonly vote: RaftId; index: number };
  /** The write in progress. Once it finishes, the disk will match the log up to `index`. */
  writing?: { readonly write: Write; index: number } | undefined;

  role: Role;
  leader: RaftId;
  timeoutTicks: number;
  ticksWaited: number;
  ticksSinceLeader: number;
  campaign?: Campaign | undefined;
  leadership?: Leadership | undefined;

  /** Whether the candidate in `vote` still has to be sent the reply that grants it the vote. */
  owesVoteReply: boolean;
  /**
   * The pending reply to this term's leader, whose log matches this one up to `matchIndex`. It's sent once the disk has the entries up to
   * `dueIndex`.
   */
  acknowledgment?: { readonly to: RaftId; matchIndex: number; dueIndex: number } | undefined;

  readonly outbox: Message[];
  readonly confirmedReads: ConfirmedRead[];
}

/** One attempt to collect votes or pre-votes for a term. */
interface Campaign {
  readonly type: 'preVote' | 'vote';
  readonly term: number;
  readonly isTransfer: boolean;
  readonly answers: Map<RaftId, boolean>;
  hasAsked: boolean;
}

/** The state that only a leader has. */
export interface Leadership {
  /** The index of the empty entry that opened this term. */
  readonly termStartIndex: number;
  /** The last index that may hold a membership change. No new change is accepted until it has been applied. */
  changeIndex: number;
  /** Every other member, including the learners. */
  followers: Map<RaftId, Follower>;
  ticksSinceHeartbeat: number;
  /** The last heartbeat round that was sent. */
  round: number;
  /** The unconfirmed reads, oldest first, each with the first round that can confirm it. */
  readonly reads: { readonly from: RaftId; readonly ctx: string; readonly round: number }[];
  transfer?: { readonly to: RaftId; ticks: number; hasSentTimeout: boolean } | undefined;
}

/** A leader's replication progress for another member. */
export interface Follower {
  readonly id: RaftId;
  /** The next entry to send. It's a guess, which a refusal corrects. */
  nextIndex: number;
  /** The last index at which the follower's disk is known to match the leader's log. */
  matchIndex: number;
  /** The unanswered appends. Each key is the index before an append's first entry, and its value is the index of the last entry. */
  readonly outstanding: Map<number, number>;
  /** Whether the follower has confirmed `nextIndex`, so that an append doesn't have to wait for the reply to the one before it. */
  canPipeline: boolean;
  /** Whether to send an append even without entries, to find out whether the follower is missing any. */
  isCheckDue: boolean;
  /** The term of the last entry sent, which the log may have compacted since. */
  sentTerm: number;
  /** The commit index that the follower will have if the last append arrives. */
  sentCommit: number;
  /** Whether the follower has replied since the leader's last quorum check. */
  hasAnswered: boolean;
  answeredRound: number;
}

/** Builds the state of a starting member from its disk. */
export function createMember(settings: RaftSettings, stored: StoredState): Member {
  const { snapshot } = stored;
  const log = new Log(snapshot, stored.entries);
  // Use the snapshot's term if it's higher than the stored one. A snapshot is stored before the rest of its write, so a crash can leave it
  // ahead of the stored term and commit index.
  const term = Math.max(stored.term, snapshot.term);
  return {
    id: settings.id,
    settings,
    term,
    vote: term === stored.term ? stored.vote : NONE,
    log,
    commit: Math.max(stored.commit, snapshot.index),
    applied: snapshot.index,
    configuration: snapshot.conf,
    durable: { term: stored.term, vote: stored.vote, index: log.lastIndex },
    role: settings.roles.role,
    leader: NONE,
    timeoutTicks: drawTimeout(settings),
    ticksWaited: 0,
    ticksSinceLeader: Infinity,
    owesVoteReply: false,
    outbox: [],
    confirmedReads: [],
  };
}

/** Picks a random election timeout in ticks, so that one member usually wins before a second one starts to campaign (§5.2). */
export function drawTimeout(settings: RaftSettings): number {
  return settings.electionTicks + Math.floor(settings.random() * settings.electionTicks);
}

/** Adds an item to a queue, unless the queue is full. */
export function enqueue<Item>(queue: Item[], item: Item): void {
  if (queue.length < MAX_QUEUE_LENGTH) queue.push(item);
}

/** Queues a message for the host to send. The caller must make sure that it doesn't have to wait for a disk write. */
export function send(member: Member, to: RaftId, body: MessageBody, term = member.term): void {
  enqueue(member.outbox, { from: member.id, to, term, ...body });
}
