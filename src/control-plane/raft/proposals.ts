/**
 * How a client's request enters the log. Only the leader creates entries (§5.3), so other members forward requests to it (dissertation
 * §6.2).
 */
import { isVoter } from './majority.ts';
import { enqueue, type Leadership, type Member } from './member.ts';
import { NONE, type Proposal, type ProposalOutcome, type RaftId } from './types.ts';

/** Appends or forwards the proposals that a client gave to the member `from`. */
export function propose(member: Member, from: RaftId, entries: readonly Proposal[]): ProposalOutcome {
  const { leadership, leader } = member;
  if (leader === NONE) return 'no-leader';
  if (!leadership) {
    enqueue(member.outbox, { type: 'propose', from, to: leader, term: 0, entries });
    return 'accepted';
  }
  if (!isVoter(member.configuration, member.id)) return 'removed';
  // Refuse proposals during a leadership transfer, because the target might never catch up with a growing log.
  if (leadership.transfer) return 'transferring';
  for (const proposal of entries) appendProposal(member, leadership, proposal);
  return 'accepted';
}

function appendProposal({ log, term, applied }: Member, leadership: Leadership, { kind, data }: Proposal): void {
  const index = log.lastIndex + 1;
  if (kind === 'conf') {
    // Replace a membership change with an empty entry if the previous change isn't applied yet. See membership.ts for why.
    if (applied < leadership.changeIndex) return log.put({ index, term, kind: 'normal', data: '' });
    leadership.changeIndex = index;
  }
  log.put({ index, term, kind, data });
}
