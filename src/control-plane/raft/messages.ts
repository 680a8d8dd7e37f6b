/** The messages between members. Each RPC of the paper is a request and a reply, which may be lost, repeated, delayed or reordered. */
import type { Entry, Proposal, RaftId, Snapshot } from './types.ts';

/** A message without its sender, receiver and term. */
export type MessageBody =
  // In the paper's RequestVote, `index` and `logTerm` identify the candidate's last entry.
  | { type: 'preVote'; index: number; logTerm: number; transfer: boolean }
  | { type: 'vote'; index: number; logTerm: number; transfer: boolean }
  | { type: 'preVoteReply'; granted: boolean }
  | { type: 'voteReply'; granted: boolean }
  // In AppendEntries, `index` and `logTerm` identify the entry before the first one sent.
  | { type: 'append'; index: number; logTerm: number; commit: number; entries: readonly Entry[] }
  // On success, `index` is the last acknowledged entry. A refusal repeats the append's index, and hints where the logs may match.
  | { type: 'appendReply'; success: boolean; index: number; hintIndex?: number; hintTerm?: number }
  // The paper's InstallSnapshot. It's answered with an appendReply.
  | { type: 'snapshot'; snapshot: Snapshot }
  // `round` numbers the heartbeats that confirm reads, and is 0 unless reads are waiting. The reply repeats it.
  | { type: 'heartbeat'; commit: number; round: number }
  | { type: 'heartbeatReply'; round: number }
  | { type: 'timeoutNow' }
  // Forwarded requests have term 0, because any leader may handle them.
  | { type: 'propose'; entries: readonly Proposal[] }
  | { type: 'readIndex'; ctx: string }
  | { type: 'readIndexReply'; index: number; ctx: string };

export type Message = Readonly<{ from: RaftId; to: RaftId; term: number } & MessageBody>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;
