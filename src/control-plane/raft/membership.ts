/**
 * Membership changes (dissertation §4.1). If two configurations differ by one voter, any majority of one overlaps any majority of the
 * other, so members can switch at different times. Unlike in the dissertation, they switch when they apply the change, because the
 * application may still refuse it then. There is no joint consensus.
 */
import { isVoter } from './majority.ts';
import type { Member } from './member.ts';
import { listFollowers, reportEvent } from './roles.ts';
import type { Configuration } from './types.ts';

/**
 * Whether the member knows of a committed change that it hasn't applied. It mustn't campaign until it has.
 *
 * A leader appends a change only after applying the previous one. A member that has the second change therefore got it, and stored
 * it, with a commit index that covers the first. So a candidate is never more than one change behind its log, and majorities still
 * overlap. Its voters can't change during the campaign either, because a message that commits more entries ends the campaign.
 */
export function hasChangeToApply(member: Member): boolean {
  if (member.receivedSnapshot) return true;
  for (let index = member.applied + 1; index <= member.commit; index++) {
    if (member.log.entryAt(index)?.kind === 'conf') return true;
  }
  return false;
}

/** Switches to a configuration. A leader that isn't in it keeps sending, so that the others learn of the commit (dissertation §4.2.2). */
export function adoptConfiguration(member: Member, configuration: Configuration): void {
  member.configuration = configuration;
  const { leadership } = member;
  if (!leadership) return;
  leadership.followers = listFollowers(member);
  if (leadership.transfer && !isVoter(configuration, leadership.transfer.to)) leadership.transfer = undefined;
}

/** Reports to the role machine that the configuration has made this member a learner or a voter (dissertation §4.2.1). */
export function reportMembership(member: Member): void {
  const { role, configuration, id } = member;
  if (role === 'learner' && isVoter(configuration, id)) reportEvent(member, 'PROMOTED');
  else if (role === 'follower' && configuration.learners.includes(id)) reportEvent(member, 'ADDED_AS_LEARNER');
}
