/**
 * Raft, the consensus algorithm that keeps etcd's members in agreement about one log. The core has no clock, disk or network.
 * docs/contribute/RAFT.md describes its behavior. In the comments, a bare § cites the paper "In Search of an Understandable Consensus
 * Algorithm" by Ongaro and Ousterhout, and "dissertation §" cites Ongaro's dissertation.
 */

// Read the files in this order:
//
//   types.ts, messages.ts   What members store, and what they send to each other.
//   log.ts, member.ts       What one member knows (Figure 2 of the paper).
//   majority.ts             Who counts in a decision.
//   roles.ts                How terms and roles change (§5.1).
//   election.ts             How a member becomes the leader (§5.2, §5.4.1).
//   proposals.ts            How a request becomes an entry.
//   replication.ts          How the leader sends its log (§5.3, §7).
//   follower.ts             How the others receive it.
//   commit.ts               When an entry is committed and applied (§5.4.2).
//   durability.ts           What goes to the disk, and when.
//   heartbeats.ts           How the leader keeps its role, or gives it up (dissertation §6.2).
//   reads.ts                How a read avoids stale data without writing an entry (dissertation §6.4).
//   membership.ts           How members join and leave (dissertation §4).
//   transfer.ts             How the leader hands over to another member (dissertation §3.10).
//   receive.ts, raft.ts     How messages and the host reach these rules.

export type { Message } from './messages.ts';
export { Raft } from './raft.ts';
export { NONE } from './types.ts';
export type {
  Configuration,
  ConfirmedRead,
  Entry,
  PersistentState,
  ProposalOutcome,
  RaftId,
  Role,
  RoleEvent,
  RoleMachine,
  Snapshot,
  Write,
} from './types.ts';
