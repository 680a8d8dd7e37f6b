/** Watches one member until it crashes. The rules predict which messages and reads it owes, and it must return exactly those. */
import { NONE, type Message } from '#raft';
import { preVoteReply, type Host } from '../cluster.ts';
import { leaderRules } from './leader-rules.ts';
import { memberRules } from './member-rules.ts';
import { isFromLeader, must, othersOf, viewOf, type Call, type Settings, type Step, type Subject } from './step.ts';

export { hasUnappliedChange, must, type Call } from './step.ts';

const matches = (expected: Message, actual: Message) =>
  (Object.keys(expected) as (keyof Message)[]).every(
    (key) => expected[key] === actual[key] || JSON.stringify(expected[key]) === JSON.stringify(actual[key]),
  );

/** Returns the function to call after each step. */
export function startMonitor(host: Host, settings: Settings, timeout: () => number) {
  const { id, checkQuorum, electionTicks } = settings;
  const owed: Message[] = [];
  const owe: Subject['owe'] = (to, body) => void owed.push({ from: id, term: host.raft.term, ...body, to });
  const subject: Subject = { ...settings, host, timeout, owe, owedReads: [] };
  const checks = memberRules.map((rule) => rule(subject));
  let leaderChecks: typeof checks = [];
  let before = viewOf(host);
  let silentTicks = 0;
  const { term, vote, commit, snapshot } = host.disk;
  must('start with its stored term and vote', [before.term, before.vote], snapshot.term > term ? [snapshot.term, NONE] : [term, vote]);
  must('start with its stored commit index', before.commit, Math.max(commit, snapshot.index));

  /** Returns the message if it may have an effect. An outdated leader or pre-candidate is owed a refusal instead. */
  function unlessIgnored(message: Message): Message | undefined {
    const { type, from } = message;
    if (type === 'propose' || type === 'readIndex') return message;
    if (type.endsWith('Reply') && !othersOf(before, id).includes(from)) return undefined;
    const hasLeader = before.leader === id || (before.leader !== NONE && silentTicks < electionTicks);
    if (checkQuorum && hasLeader && 'transfer' in message && !message.transfer && message.term > before.term) return undefined;
    if (message.term >= before.term) return message;
    if (type === 'preVote') owe(from, preVoteReply(false));
    if (isFromLeader(message)) owe(from, { type: 'appendReply', success: false, index: type === 'append' ? message.index : 0 });
    return undefined;
  }

  return (action: string, call: Call): void => {
    const after = viewOf(host);
    const events = host.events.splice(0).map((event) => event.split(' ')[0]!);
    const step: Step = { action, call, before, after, heard: call.message && unlessIgnored(call.message), events };
    silentTicks = isFromLeader(step.heard) ? 0 : silentTicks + Number(action === 'tick');
    for (const check of checks) check(step);
    if (before.role === 'leader' && after.term === before.term) for (const check of leaderChecks) check(step);
    else if (after.role === 'leader') leaderChecks = leaderRules.map((rule) => rule(subject));
    for (const message of call.sent ?? []) {
      // The leader's rules have already checked its appends and snapshots.
      const isReplication = message.type === 'append' || message.type === 'snapshot';
      if (isReplication && after.role === 'leader' && othersOf(after, id).includes(message.to)) continue;
      const at = owed.findIndex((expected) => expected.type === message.type && matches(expected, message));
      if (at === -1)
        throw new Error(`A member must send only what it owes: sent ${JSON.stringify(message)}, owed ${JSON.stringify(owed)}.`);
      owed.splice(at, 1);
    }
    if (call.sent) must('send every message that it owes', owed[0] ?? null, null);
    if (call.reads) must('answer exactly the confirmed reads', call.reads, subject.owedReads.splice(0));
    before = after;
  };
}
