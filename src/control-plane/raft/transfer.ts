/**
 * Leadership transfer (dissertation §3.10). The leader refuses proposals, brings the target up to date, and tells it to campaign right
 * away. An ordinary election follows, so a transfer is as safe as a timeout that expires early.
 */
import { matchIndexOf } from './commit.ts';
import { isVoter } from './majority.ts';
import { send, type Leadership, type Member } from './member.ts';
import type { RaftId } from './types.ts';

/** Starts a transfer to a voter, or cancels one if `to` is the leader. Repeating a transfer in progress doesn't reset its timeout. */
export function startTransfer({ id, leadership, configuration }: Member, to: RaftId): void {
  if (!leadership || leadership.transfer?.to === to) return;
  if (to === id) leadership.transfer = undefined;
  else if (isVoter(configuration, to)) leadership.transfer = { to, ticks: 0, hasSentTimeout: false };
}

/**
 * Advances a leadership transfer by one tick, and cancels it after one election period, because the target may be down and the cluster
 * accepts no writes in the meantime.
 */
export function tickTransfer(member: Member, leadership: Leadership): void {
  if (leadership.transfer && ++leadership.transfer.ticks >= member.settings.electionTicks) leadership.transfer = undefined;
}

/** Tells the target to campaign once it has the whole log, so that no voter can refuse it for being behind. */
export function sendTimeoutNow(member: Member, { transfer }: Leadership): void {
  if (!transfer || transfer.hasSentTimeout || matchIndexOf(member, transfer.to) < member.log.lastIndex) return;
  transfer.hasSentTimeout = true;
  send(member, transfer.to, { type: 'timeoutNow' });
}
