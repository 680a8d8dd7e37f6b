/** The rules in docs/contribute/RAFT.md about a leader. They start again whenever the member wins an election. */
import { NONE, type Entry } from '#raft';
import { heartbeat } from '../cluster.ts';
import { hasUnappliedChange, isMajority, lastUpTo, must, othersOf, viewOf, type Rule, type Step, type Subject } from './step.ts';

const proposalsAndCommits: Rule = ({ id, host }) => {
  const { raft } = host;
  const inherited = raft.lastIndex - 1;
  must('open its term with an empty entry', raft.entryAt(inherited + 1), {
    index: inherited + 1,
    term: raft.term,
    kind: 'normal',
    data: '',
  });
  return ({ call, before, after, heard }) => {
    const outcome = !before.voters.includes(id) ? 'removed' : before.transferTarget === NONE ? 'accepted' : 'transferring';
    if (call.outcome) must("report a proposal's outcome", call.outcome, outcome);
    const proposals = heard?.type === 'propose' && outcome === 'accepted' ? heard.entries : [];
    must('append the accepted proposals', after.lastIndex, before.lastIndex + proposals.length);
    for (const [offset, proposal] of proposals.entries()) {
      const { index, term, kind, data } = raft.entryAt(before.lastIndex + offset + 1)!;
      must('append proposals in its own term', term, after.term);
      const isTooEarly = proposal.kind === 'conf' && (after.applied < inherited || hasUnappliedChange(host, index - 1));
      must('change members one at a time', { kind, data }, isTooEarly ? { kind: 'normal', data: '' } : proposal);
    }
    if (after.role === 'leader') must('count its own copy once written', raft.matchIndex(id), after.durableIndex);
    const isSafe = (index: number) => index > inherited && isMajority(after, (voter) => raft.matchIndex(voter) >= index);
    const stored = after.voters.map((voter) => raft.matchIndex(voter));
    must('commit the entries of its term that a majority has stored', after.commit, Math.max(before.commit, ...stored.filter(isSafe)));
  };
};

const heartbeatsAndReads: Rule = ({ id, host, heartbeatTicks, owe, owedReads }) => {
  const waiting: { from: number; ctx: string; afterRound: number; confirmedBy: Set<number> }[] = [];
  let [ticks, round] = [0, 0];
  return ({ action, call, after, heard }) => {
    if (action === 'tick') ticks++;
    if (heard?.type === 'readIndex') waiting.push({ from: heard.from, ctx: heard.ctx, afterRound: round, confirmedBy: new Set([id]) });
    for (const { afterRound, confirmedBy } of waiting) {
      if (heard?.type === 'heartbeatReply' && heard.round > afterRound) confirmedBy.add(heard.from);
      if (action === 'apply')
        for (const peer of confirmedBy) if (peer !== id && !othersOf(after, id).includes(peer)) confirmedBy.delete(peer);
    }
    if (!call.sent && !call.reads) return;
    while (after.terms[after.commit] === after.term && isMajority(after, (voter) => waiting[0]?.confirmedBy.has(voter) ?? false)) {
      const { from, ctx } = waiting.shift()!;
      if (from === id) owedReads.push({ ctx, index: after.commit });
      else owe(from, { type: 'readIndexReply', ctx, index: after.commit });
    }
    const hasNewRead = waiting.some(({ afterRound }) => afterRound === round);
    if (!call.sent || (!hasNewRead && ticks < heartbeatTicks)) return;
    if (hasNewRead) round++;
    if (ticks >= heartbeatTicks) ticks = 0;
    for (const to of othersOf(after, id)) owe(to, heartbeat(Math.min(after.commit, host.raft.matchIndex(to)), waiting[0] ? round : 0));
  };
};

const transfers: Rule = ({ id, host, electionTicks, owe }) => {
  let [ticks, isTargetTold] = [0, false];
  return ({ action, call: { target = NONE, sent }, before, after }) => {
    const to = target === id || after.voters.includes(target) ? target : before.transferTarget;
    if (to !== before.transferTarget) [ticks, isTargetTold] = [0, false];
    if (action === 'tick') ticks++;
    const isActive = to !== id && after.voters.includes(to) && ticks < electionTicks && after.role === 'leader';
    must('transfer to another voter for one election period', after.transferTarget, isActive ? to : NONE);
    if (!sent || !isActive || isTargetTold || host.raft.matchIndex(to) < after.lastIndex) return;
    owe(to, { type: 'timeoutNow' });
    isTargetTold = true;
  };
};

/** Checks the appends and snapshots for one follower, which is assumed to have the log up to `position`. */
function replicationTo(peer: number, position: number, { host: { raft }, maxAppendLength, maxAppendsInFlight }: Subject) {
  let unanswered: { start: number; end: number }[] = [];
  let [acknowledged, knownCommit, isProbing, isCheckOwed] = [0, 0, true, true];
  const fits = (entries: readonly Entry[]) => entries.length < 2 || entries.map(({ data }) => data).join('').length <= maxAppendLength;
  const hasRoom = () =>
    isProbing ? unanswered.length === 0 : unanswered.filter(({ start, end }) => end > start).length < maxAppendsInFlight;
  const needsSnapshot = () => position + 1 < raft.firstIndex && unanswered.length === 0;
  const needsEntries = () => raft.entryAt(position + 1) !== undefined && hasRoom();
  const needsEmptyAppend = () => isCheckOwed || (!isProbing && knownCommit < Math.min(raft.commit, position));
  return ({ call, after, heard }: Step, isResponding: boolean) => {
    if (heard?.from === peer && heard.type === 'heartbeatReply') isCheckOwed = acknowledged < after.lastIndex;
    if (heard?.from === peer && heard.type === 'appendReply' && heard.index > acknowledged) {
      if (heard.success) {
        [acknowledged, position] = [heard.index, Math.max(position, heard.index)];
        unanswered = unanswered.filter(({ end }) => end > acknowledged);
        isProbing &&= unanswered.length > 0;
      } else if (heard.hintIndex !== undefined && unanswered.some(({ start }) => start === heard.index)) {
        position = Math.max(acknowledged, lastUpTo(after, heard.hintIndex, heard.hintTerm!));
        [unanswered, isProbing] = [[], true];
      }
    }
    must('remember the highest acknowledgment', raft.matchIndex(peer), acknowledged);
    if (!call.sent) return;
    for (const message of call.sent.filter(({ to }) => to === peer)) {
      const start = message.type === 'append' ? message.index : acknowledged;
      if (message.type === 'append') {
        const { entries, commit } = message;
        must('neither repeat nor skip entries', start, position);
        must('send its commit index', commit, after.commit);
        must('send an append only when the follower needs one', entries[0] ? needsEntries() : needsEmptyAppend() && !needsEntries());
        for (const entry of entries) must('send the entries of its log in order', entry, raft.entryAt(++position) ?? null);
        const next = raft.entryAt(position + 1);
        if (entries[0]) must('fill an append up to the limit', fits(entries) && !(next && fits([...entries, next])));
      } else if (message.type === 'snapshot') {
        must('send a snapshot only to a responding follower that needs it', needsSnapshot() && isResponding);
        [position, isProbing] = [message.snapshot.index, true];
      } else continue;
      if (position > acknowledged) unanswered.push({ start, end: position });
      [knownCommit, isCheckOwed] = [Math.min(after.commit, position), false];
    }
    must('send every append or snapshot that is due', needsSnapshot() ? !isResponding : !needsEntries() && !needsEmptyAppend());
  };
}

const followers: Rule = (subject) => {
  const { id, host, checkQuorum } = subject;
  const first = viewOf(host);
  const checks = new Map(othersOf(first, id).map((peer) => [peer, replicationTo(peer, first.lastIndex - 1, subject)]));
  const responding = new Set<number>();
  return (step) => {
    const { action, after, heard } = step;
    if (heard?.type === 'appendReply' || heard?.type === 'heartbeatReply') responding.add(heard.from);
    const isPeriodOver = action === 'tick' && after.ticksWaited === 0;
    const isCutOff = checkQuorum && isPeriodOver && !isMajority(after, (voter) => voter === id || responding.has(voter));
    must('step down exactly when no majority has answered', after.role !== 'leader', isCutOff);
    if (isCutOff) return;
    if (isPeriodOver) responding.clear();
    const peers = othersOf(after, id);
    for (const peer of checks.keys()) if (!peers.includes(peer)) checks.delete(peer);
    for (const peer of peers.filter((other) => !checks.has(other))) {
      checks.set(peer, replicationTo(peer, after.lastIndex, subject));
      responding.add(peer);
    }
    for (const [peer, check] of checks) check(step, responding.has(peer));
  };
};

export const leaderRules = [followers, proposalsAndCommits, heartbeatsAndReads, transfers];
