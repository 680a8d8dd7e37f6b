/** The rules in docs/contribute/RAFT.md that hold from a member's start until it crashes. */
import { NONE, type Message } from '#raft';
import { ack, heartbeatReply, preVoteReply, refusal, voteReply } from '../cluster.ts';
import { hasUnappliedChange, isFromLeader, isMajority, lastUpTo, must, type Rule, type View } from './step.ts';

const timers: Rule = ({ id, host, timeout, electionTicks }) => {
  let limit = timeout();
  return ({ action, before, after, heard, events }) => {
    const waited = before.ticksWaited + Number(action === 'tick');
    const isLeader = before.role === 'leader';
    const hasExpired = isLeader ? waited >= electionTicks : waited >= limit || action === 'campaign';
    const isEligible = after.voters.includes(id) && !after.hasSnapshotToApply && !hasUnappliedChange(host, after.commit);
    must('campaign when its timeout expires', events.includes('ELECTION_TIMEOUT'), isEligible && hasExpired && !isLeader);
    must('campaign when a leader tells it to', events.includes('TIMEOUT_NOW'), isEligible && heard?.type === 'timeoutNow');
    const hasChanged = after.term !== before.term || (after.role !== before.role && after.role !== 'pre-candidate');
    must('draw a timeout for a new term or role', after.draws > before.draws, hasChanged);
    const isRestarted = hasChanged || hasExpired || isFromLeader(heard) || deservesVote(before, heard, 'vote');
    must(
      'restart its wait exactly on a timeout, a new term or role, a message from its leader or a granted vote',
      after.ticksWaited,
      isRestarted ? 0 : waited,
    );
    limit = timeout();
  };
};

function deservesVote({ term, vote, leader, terms, lastIndex }: View, request: Message | undefined, type: 'vote' | 'preVote'): boolean {
  if (request?.type !== type) return false;
  const hasRival = request.term === term && [vote, leader].some((id) => id !== NONE && id !== request.from);
  const lastTerm = terms[lastIndex]!;
  return !hasRival && (request.logTerm > lastTerm || (request.logTerm === lastTerm && request.index >= lastIndex));
}

const termsAndVotes: Rule = ({ id, owe }) => {
  let owedInTerm: number | undefined;
  return ({ call, before, after, heard }) => {
    const isFutureTerm = heard?.type === 'preVote' || (heard?.type === 'preVoteReply' && heard.granted);
    const newest = Math.max(before.term, heard && !isFutureTerm ? heard.term : 0);
    const isNewCandidate = after.role === 'candidate' && after.term > before.term;
    must('be in the newest term that has begun', after.term, newest + Number(isNewCandidate));
    const kept = after.term === before.term ? before : { vote: NONE, leader: NONE };
    const isGranted = deservesVote(before, heard, 'vote');
    must('keep one vote per term', after.vote, isNewCandidate ? id : isGranted ? heard!.from : kept.vote);
    if (isFromLeader(heard)) must('follow its leader', after.leader === heard!.from && !after.role.endsWith('candidate'));
    else if (after.role === 'leader') must('lead only in the term that it won', [after.leader, after.term], [id, before.term]);
    else
      must('know its leader until it campaigns', after.leader, kept.leader === id || after.role === 'pre-candidate' ? NONE : kept.leader);

    if (isGranted) owedInTerm = after.term;
    else if (heard?.type === 'vote') owe(heard.from, voteReply(false));
    else if (deservesVote(before, heard, 'preVote')) owe(heard!.from, { ...preVoteReply(true), term: heard!.term });
    else if (heard?.type === 'preVote') owe(heard.from, preVoteReply(false));
    if (call.sent && owedInTerm === after.term && after.isVoteStored) {
      owe(after.vote, voteReply(true));
      owedInTerm = undefined;
    }
  };
};

const campaigns: Rule = ({ id, owe }) => {
  let answers = new Map<number, boolean>();
  let unasked: number[] = [];
  let transfer = false;
  return ({ call, before, after, heard, events }) => {
    const type = before.role === 'candidate' ? 'vote' : 'preVote';
    const term = before.term + Number(type === 'preVote');
    const hasTimedOut = events.includes('ELECTION_TIMEOUT');
    if (before.role.endsWith('candidate') && !hasTimedOut && !events.includes('NEWER_TERM')) {
      if (heard?.type === `${type}Reply` && 'granted' in heard && (!heard.granted || heard.term === term))
        answers.set(heard.from, heard.granted);
      const hasWon = isMajority(before, (voter) => answers.get(voter) === true) && (type === 'preVote' || after.isVoteStored);
      must('win with a majority and its own vote stored', events.includes('MAJORITY_GRANTED'), hasWon);
      must("give up when it can't win", events.includes('MAJORITY_REFUSED'), !isMajority(before, (voter) => answers.get(voter) !== false));
      if (call.sent && (type === 'preVote' || after.durableIndex === after.lastIndex)) {
        for (const to of unasked.splice(0)) owe(to, { type, term, index: after.lastIndex, logTerm: after.terms.at(-1)!, transfer });
      }
    }
    if (!hasTimedOut && after.term === before.term) return;
    answers = new Map([[id, true]]);
    unasked = after.voters.filter((voter) => voter !== id);
    transfer = heard?.type === 'timeoutNow';
  };
};

const following: Rule = ({ id, host, owe }) => {
  let accepted = { from: NONE, index: 0 };
  let unacknowledged: number[] = [];
  function accept(from: number, index: number): void {
    accepted = { from, index: Math.max(accepted.index, index) };
    unacknowledged.push(index);
  }
  return ({ call, before, after, heard }) => {
    if (after.term !== before.term) [accepted.index, unacknowledged] = [0, []];
    if (after.role === 'leader') return;
    let commit = 0;
    let last = { index: before.lastIndex, term: before.terms.at(-1) };
    if (heard?.type === 'heartbeat') {
      commit = heard.commit;
      owe(heard.from, heartbeatReply(heard.round));
    } else if (heard?.type === 'snapshot') {
      const { index, term, conf } = heard.snapshot;
      if ([...conf.voters, ...conf.learners].includes(id)) commit = index;
      if (commit > before.commit && before.terms[index] !== term) last = heard.snapshot;
      accept(heard.from, after.commit);
    } else if (heard?.type === 'append' && (heard.index < before.commit || before.terms[heard.index] === heard.logTerm)) {
      if (heard.entries.some(({ index, term }) => index > before.commit && before.terms[index] !== term)) last = heard.entries.at(-1)!;
      commit = Math.min(heard.commit, heard.index + heard.entries.length);
      accept(heard.from, Math.max(after.commit, heard.index + heard.entries.length));
    } else if (heard?.type === 'append') {
      const hint = lastUpTo(before, heard.index, heard.logTerm);
      owe(heard.from, refusal(heard.index, hint, before.terms[hint] ?? 0));
    }
    must('commit what its leader has confirmed', after.commit, Math.max(before.commit, commit));
    must("change its log only for entries that it's missing", after.lastIndex === last.index && after.terms.at(-1) === last.term);
    if (call.sent && host.disk.term === after.term && unacknowledged.some((index) => index <= after.durableIndex)) {
      owe(accepted.from, ack(Math.min(accepted.index, after.durableIndex)));
      unacknowledged = accepted.index > after.durableIndex ? [after.durableIndex + 1] : [];
    }
  };
};

const durability: Rule = ({ host }) => {
  let written = 0;
  return ({ action, before, after }) => {
    const { term, vote, commit, lastIndex, durableIndex, writeInProgress: write } = after;
    if (action === 'startWrite' && !before.writeInProgress) {
      must('write exactly when its disk is behind', write !== undefined, !after.isVoteStored || durableIndex < lastIndex);
      if (write) must('write all changes', [write.state, write.firstIndex + write.entries.length - 1], [{ term, vote, commit }, lastIndex]);
      if (write && !write.snapshot) must('write no entry twice', write.firstIndex, durableIndex + 1);
      written = lastIndex;
    }
    // A snapshot leaves only the committed entries intact, and a conflict only those before it.
    let intact = before.commit;
    while (intact < before.lastIndex && before.terms[intact + 1] === after.terms[intact + 1]) intact++;
    written = Math.min(written, intact);
    must('know how much is on its disk', durableIndex, action === 'finishWrite' ? written : Math.min(before.durableIndex, intact));
    if (durableIndex < after.firstIndex) return;
    const { snapshot, entries } = host.disk;
    must('have durable entries on its disk', (entries[durableIndex - snapshot.index - 1] ?? snapshot).term, after.terms[durableIndex]);
  };
};

const applying: Rule =
  ({ id }) =>
  ({ action, before, after }) => {
    const restored = action === 'finishWrite' ? before.writeInProgress?.snapshot : undefined;
    const isApplying = action === 'apply' && !before.hasSnapshotToApply;
    const applied = isApplying ? Math.min(after.commit, after.durableIndex) : (restored?.index ?? before.applied);
    must("apply what's committed and on its disk", after.applied, applied);
    if (restored) must("take a snapshot's members", { voters: after.voters, learners: after.learners }, restored.conf);
    const hasWrongRole = after.role === 'learner' ? after.voters.includes(id) : after.role === 'follower' && after.learners.includes(id);
    if (restored || isApplying) must('take the role that its configuration gives it', !hasWrongRole);
    if (action !== 'compact') return;
    must('keep the term of the last compacted entry', after.terms[after.firstIndex - 1], before.terms[after.firstIndex - 1]);
  };

const forwarding: Rule =
  ({ owe, owedReads }) =>
  ({ call, after, heard }) => {
    if (heard?.type === 'readIndexReply') owedReads.push({ ctx: heard.ctx, index: heard.index });
    if (after.role === 'leader') return;
    if (after.leader !== NONE && (heard?.type === 'propose' || heard?.type === 'readIndex')) owe(after.leader, heard);
    if (call.outcome) must('accept a proposal if it knows a leader', call.outcome, after.leader === NONE ? 'no-leader' : 'accepted');
  };

export const memberRules = [timers, termsAndVotes, campaigns, following, durability, applying, forwarding];
