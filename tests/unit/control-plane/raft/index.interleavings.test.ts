/** Drives small clusters one call at a time in a random order, while a monitor checks each member against docs/contribute/RAFT.md. */
import { expect, test } from 'vitest';
import { seededRandom, type Random } from '#host';
import type { Entry, Message } from '#raft';
import { isSampled } from '../../../sample.ts';
import { change, Host } from './cluster.ts';
import { hasUnappliedChange, must, startMonitor, type Call } from './monitor/index.ts';

const SEEDS = isSampled ? 50 : 2_000;
const PHASES = 40;
const STEPS_PER_PHASE = 200;
const MAX_INBOX_LENGTH = 12;
/** Weights that replace the usual ones. A busy leader and a slow follower together make snapshots overlap with other work. */
const BUSY: Record<string, number> = { receive: 80, change: 8, compact: 8, apply: 12, tick: 3, transfer: 2 };
const SLOW: Record<string, number> = { startWrite: 2, finishWrite: 2, apply: 1, lose: 6, repeatByType: 8 };
const OUTPUTS = ['send', 'startWrite', 'apply', 'compact', 'takeReads'];

type Member = ReturnType<typeof createCluster>[number];
/** An action returns nothing if it isn't possible now. */
type Action = (member: Member, random: Random) => Call | undefined;

/** The logs conflict after two common entries. Member 1 may have crashed between storing a snapshot and storing its term. */
function drawDisk(id: number, random: Random) {
  if (id === 1 && random.below(4) === 0) return { term: 0, base: [2, 1] as [number, number] };
  return { term: 5, log: [1, 1, ...Array<number>(random.below(4)).fill(id)] };
}

/** The last member is a voter, a learner, or waiting to join. */
function createCluster(random: Random) {
  const ids = [1, 2, 3, 4, 5].slice(0, [3, 3, 3, 4, 5][random.below(5)]);
  const voters = random.below(3) ? ids : ids.slice(0, -1);
  const learners = random.below(2) ? ids.slice(voters.length) : [];
  const timing = { electionTicks: 3 + random.below(4), heartbeatTicks: 1 + random.below(2), checkQuorum: random.below(2) === 0 };
  const limits = { maxAppendLength: 2 + random.below(6), maxAppendsInFlight: 1 + random.below(4) };
  const hasPreVote = random.below(2) === 0;
  return ids.map((id) => {
    let drawn = 0;
    const settings = { id, ...timing, ...limits };
    const configuration = [...voters, ...learners].includes(id) ? { voters, learners } : { voters: [] };
    const host = new Host({
      ...settings,
      ...configuration,
      ...(voters.includes(id) && drawDisk(id, random)),
      hasPreVote,
      random: () => (drawn = random.next()),
    });
    const watch = () => startMonitor(host, settings, () => Math.floor(timing.electionTicks * (1 + drawn)));
    return {
      id,
      size: ids.length,
      host,
      watch,
      check: watch(),
      lastByType: new Map<string, Message>(),
      isSlow: false,
      takenOutputs: new Set<string>(),
      inbox: [] as Message[],
      history: [] as Message[],
    };
  });
}

function deliver({ host }: Member, message: Message | undefined): Call | undefined {
  if (message) host.raft.receive(message);
  return message && { message };
}

function propose({ id, host }: Member, kind: Entry['kind'], data: string): Call {
  return { outcome: host.raft.propose(kind, data), message: { type: 'propose', from: id, to: id, term: 0, entries: [{ kind, data }] } };
}

/** Adds, promotes or removes a member. Only a leader's configuration is current, so the others propose a change that is refused. */
const changeMembers: Action = (member, random) => {
  const { role, configuration } = member.host.raft;
  const id = random.below(2) ? member.size : 1 + random.below(member.size);
  if ((role !== 'leader' || id === member.id) && random.below(8)) return undefined;
  const voters = configuration.voters.filter((other) => other !== id);
  const learners = configuration.learners.filter((other) => other !== id);
  if (configuration.voters.includes(id)) {
    // The fewer voters would remain, the likelier this one is to stay. The last one always stays.
    if (random.below(3) >= voters.length) voters.push(id);
  } else if (configuration.learners.includes(id) || random.below(4) === 0) voters.push(id);
  else learners.push(id);
  return propose(member, 'conf', role === 'leader' ? change(voters.sort(), learners.sort()) : '');
};

/** Repeats the last message of a random type, so that rare types are repeated as often as heartbeats. */
const repeatByType: Action = (member, random) => deliver(member, [...member.lastByType.values()][random.below(member.lastByType.size)]);

const read: Action = ({ id, host }, random) => {
  const ctx = String(random.below(1e9));
  host.read(ctx);
  return { message: { type: 'readIndex', from: id, to: id, term: 0, ctx } };
};

const transfer: Action = ({ host, size }, random) => {
  const target = 1 + random.below(size);
  host.transfer(target);
  return { target };
};

/** The write in progress is lost, but its snapshot may be stored already. */
const restart: Action = (member, random) => {
  const { host } = member;
  const snapshot = host.writeInProgress?.snapshot;
  if (random.below(snapshot ? 4 : 10)) return undefined;
  if (snapshot && random.below(4)) host.disk = { ...host.disk, snapshot, entries: [] };
  host.restart();
  member.check = member.watch();
  return {};
};

/** Builds an action whose arguments and results the monitor doesn't need. A falsy result means that it wasn't possible. */
const hostAction =
  (run: (host: Host, random: Random) => unknown): Action =>
  ({ host }, random) =>
    run(host, random) ? {} : undefined;

const actions: [name: string, weight: number, run: Action][] = [
  ['receive', 40, (member) => deliver(member, member.inbox.shift())],
  ['reorder', 4, (member) => deliver(member, member.inbox.pop())],
  ['repeat', 2, (member, random) => deliver(member, member.history.at(-1 - random.below(2 << random.below(6))))],
  ['repeatByType', 3, repeatByType],
  ['lose', 2, ({ inbox }) => void inbox.shift()],
  ['send', 20, ({ host }) => ({ sent: host.take() })],
  ['startWrite', 12, hostAction((host) => host.startWrite())],
  ['finishWrite', 14, hostAction((host) => host.writeInProgress && host.write())],
  ['apply', 6, hostAction((host) => host.apply())],
  ['tick', 4, hostAction((host) => host.tick())],
  ['campaign', 1, hostAction((host, random) => (hasUnappliedChange(host, host.raft.commit) || random.below(5) === 0) && host.campaign())],
  ['compact', 2, hostAction((host, random) => host.compact(host.raft.applied - random.below(2)))],
  ['propose', 2, (member, random) => propose(member, 'normal', 'x'.repeat(1 + random.below(3)))],
  ['change', 1, changeMembers],
  ['read', 1, read],
  ['takeReads', 1, ({ host }) => ({ reads: host.raft.takeReads() })],
  ['transfer', 1, transfer],
  ['restart', 1, restart],
];

/** In each phase, some of a member's actions stall and others come in bursts. Rare interleavings need such imbalances. */
function drawPhase(members: Member[], random: Random) {
  const choices: { member: Member; name: string; run: Action }[] = [];
  const term = Math.max(...members.map(({ host }) => host.raft.term));
  const hasLeader = members.some(({ host: { raft } }) => raft.role === 'leader' && raft.term === term);
  const hasCandidate = members.some(({ host }) => host.raft.role === 'candidate');
  const isCalm = random.below(3) < 2 && (hasLeader || hasCandidate);
  for (const member of members) {
    if (random.below(8) === 0) member.isSlow = !members.some(({ isSlow }) => isSlow);
    const weights = member.host.raft.role === 'leader' ? BUSY : member.isSlow ? SLOW : {};
    for (const [name, usual, run] of actions) {
      const weight = weights[name] ?? usual;
      // Calm phases let elections finish and logs grow.
      const startsElections = weights === BUSY ? name === 'transfer' : name === 'tick' || (name === 'campaign' && !member.isSlow);
      if (isCalm && startsElections) continue;
      const choice = { member, name, run };
      const factor = isCalm && !member.isSlow ? 1 : [0, 1, 1, 1, 1, 1, 1, weight < 5 ? 5 : 1][random.below(8)]!;
      for (let count = 0; count < weight * factor; count++) choices.push(choice);
    }
  }
  return choices;
}

/** Returns the types of the messages sent. */
function runSeed(seed: number): Set<string> {
  const random = seededRandom(`interleavings-${seed}`);
  const members = createCluster(random);
  const applied: Entry[] = [];
  const types = new Set<string>();
  let choices = drawPhase(members, random);
  for (let step = 1; step <= PHASES * STEPS_PER_PHASE; step++) {
    if (step % STEPS_PER_PHASE === 0) choices = drawPhase(members, random);
    const { member, name, run } = choices[random.below(choices.length)]!;
    // Asking twice for the same output rarely shows anything new.
    if (member.takenOutputs.has(name) && random.below(8)) continue;
    try {
      const call = run(member, random);
      if (!call) continue;
      member.check(name, call);
      if (OUTPUTS.includes(name)) member.takenOutputs.add(name);
      else member.takenOutputs.clear();
      for (const entry of member.host.applied.splice(0)) must('apply what the others apply', entry, (applied[entry.index] ??= entry));
      for (const message of call.sent ?? []) {
        if (message.type === 'append') {
          must(
            'name the term of the preceding entry',
            message.logTerm,
            member.host.raft.termAt(message.index) ?? applied[message.index]?.term ?? 0,
          );
        }
        const { inbox, history, lastByType } = members[message.to - 1]!;
        if (inbox.push(message) > MAX_INBOX_LENGTH) inbox.shift();
        history.push(message);
        lastByType.set(message.type, message);
        types.add(message.type);
      }
    } catch (error) {
      throw new Error(`Seed ${seed}, step ${step}, ${name} on member ${member.id}: ${String(error)}`, { cause: error });
    }
  }
  return types;
}

test(
  'every member follows the rules of Raft in random interleavings',
  () => {
    const runs = Array.from({ length: SEEDS }, (_, seed) => runSeed(seed));
    // A stuck cluster wouldn't break any rule, so enough runs have to reach these rarer messages.
    for (const type of ['snapshot', 'timeoutNow', 'readIndexReply']) {
      expect(runs.filter((types) => types.has(type)).length, type).toBeGreaterThan(SEEDS / 4);
    }
  },
  SEEDS * 1000,
);
