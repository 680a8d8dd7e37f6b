/** The data that the Raft core exchanges with its host, the program that gives it a clock, a disk and a network. */

export type RaftId = number;

/** The ID that no member has. It stands for "no vote" or "no known leader". */
export const NONE = 0;

/** A command for the application, or a membership change (`conf`). The core never interprets the data. */
export interface Proposal {
  readonly kind: 'normal' | 'conf';
  readonly data: string;
}

/** A proposal with its position in the log, and the term of the leader that put it there. */
export interface Entry extends Proposal {
  readonly index: number;
  readonly term: number;
}

/** The state stored alongside the log. The stored commit index may be behind the real one. */
export interface PersistentState {
  readonly term: number;
  readonly vote: RaftId;
  readonly commit: number;
}

/** The cluster's members, in ascending order. Learners get the log, but count toward no majority. */
export interface Configuration {
  readonly voters: readonly RaftId[];
  readonly learners: readonly RaftId[];
}

/** The application's state after it applied the entry with this index and term. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly conf: Configuration;
  readonly data: string;
}

/** The state that a starting member read from its disk. */
export interface StoredState extends PersistentState {
  /** The snapshot that the log starts after, which the host has already applied. Without one, the index and the term are 0. */
  readonly snapshot: Omit<Snapshot, 'data'>;
  readonly entries: readonly Entry[];
}

/** Everything that the disk is missing. The host stores the state and the entries as one atomic record. */
export interface Write {
  readonly state: PersistentState;
  /** A snapshot from the leader, if any. It has to be stored first, and replaces the whole log. */
  readonly snapshot: Snapshot | undefined;
  /** The index from which the stored entries are replaced. They're dropped even if there are no new ones. */
  readonly firstIndex: number;
  readonly entries: readonly Entry[];
}

export type Role = 'learner' | 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** Something that happened to a member and may change its role. */
export type RoleEvent =
  | 'ELECTION_TIMEOUT'
  | 'TIMEOUT_NOW'
  | 'MAJORITY_GRANTED'
  | 'MAJORITY_REFUSED'
  | 'LEADER_FOUND'
  | 'NEWER_TERM'
  | 'QUORUM_LOST'
  | 'ADDED_AS_LEARNER'
  | 'PROMOTED';

/** The state machine that chooses a member's role (Figure 4 of the paper). */
export interface RoleMachine {
  readonly role: Role;
  /** Returns the role entered, which may be the same one again, or undefined if the event causes no transition. */
  decide(event: RoleEvent, term: number): Role | undefined;
}

export interface RaftSettings {
  readonly id: RaftId;
  /** The election period, which is also the shortest election timeout. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** Whether a leader without a majority steps down, and members with a leader ignore campaigns. */
  readonly checkQuorum: boolean;
  /** The most characters of data in one append. A single entry may exceed it. */
  readonly maxAppendLength: number;
  /** How many appends with entries may wait for one follower's acknowledgment. */
  readonly maxAppendsInFlight: number;
  readonly roles: RoleMachine;
  /** Returns a number that is at least 0 and less than 1. */
  random(): number;
  /** Returns a snapshot of everything applied so far. Only `takeMessages` calls it. */
  snapshot(): Snapshot;
}

/** The result of a proposal. `accepted` means that it was appended or forwarded, but it can still be lost. */
export type ProposalOutcome = 'accepted' | 'no-leader' | 'removed' | 'transferring';

/** The host may serve the read with the ID `ctx` once it has applied the entry at `index`. */
export interface ConfirmedRead {
  readonly ctx: string;
  readonly index: number;
}
