/** Turns a recorded etcd election into a sequence diagram. Every arrow is a message that a member really sent. */
import { replayTexts } from '#texts/en/replay.ts';
import { byNaturalName } from '#diagnoses';
import type { FailoverStory } from '../../../model/failover-story.ts';
import type { Span } from '../../../model/trace/followed-request.ts';
import { count, text } from '../../../model/trace/span-fields.ts';
import { receivedMs, termOf, typeOf, type Election } from './election-spans.ts';
import { ElectionNarrator, receiverOf, senderOf, type Role, type StepText } from './election-steps.ts';
import type { Arrow, LaneState, MemberRole, Place, Recording, Step } from './recording.ts';

/** The number of consecutive undelivered pre-vote rounds to show. One more row summarizes the rest. */
const LOST_ROUNDS_SHOWN = 2;
/** Identical messages that a member sends within this time count as one broadcast. */
const SAME_BATCH_MS = 5;
const CLIENT_LANE = ' client';

/** Maps message types to the names that etcd's logs and source use. */
const MESSAGE_NAMES: Readonly<Record<string, string>> = {
  preVote: 'MsgPreVote',
  preVoteReply: 'MsgPreVoteResp',
  vote: 'MsgVote',
  voteReply: 'MsgVoteResp',
  append: 'MsgApp',
  appendReply: 'MsgAppResp',
  heartbeat: 'MsgHeartbeat',
  heartbeatReply: 'MsgHeartbeatResp',
  timeoutNow: 'MsgTimeoutNow',
  propose: 'MsgProp',
};
const ROLE_AFTER_LOSS = { power: 'off', process: 'stopped', links: 'cutOff', others: 'leader' } as const;

const RAFT_ROLES: Partial<Record<Role, MemberRole>> = {
  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
};
const TONES: Partial<Record<MemberRole, LaneState['tone']>> = { leader: 'leader', lost: 'down' };

export interface ElectionContext {
  /** How the last leader was lost. */
  readonly story: Pick<FailoverStory, 'lost' | 'loss' | 'lostAtMs'> | undefined;
  readonly machineAt: (address: string) => string | undefined;
}

/** A step under construction, with its wall clock time and the members' roles after it. */
interface Draft extends StepText, Partial<Pick<Step, 'arrows' | 'marks' | 'raw'>> {
  readonly wallMs: number;
  readonly roles?: ReadonlyMap<string, Role>;
}

const member = (name: string): Place => ({ lane: name, machine: name, part: 'etcd', target: `${name}/etcd` });
const arrowOf = (span: Span, isLost = false): Arrow => ({ from: member(senderOf(span)), to: member(receiverOf(span)), isLost });

function rawOf(copies: readonly Span[]): Step['raw'] {
  const span = copies[0]!;
  const fields = Object.entries(span.attributes).filter(([name]) => name.startsWith('raft.') && name !== 'raft.type');
  const named = Object.fromEntries(fields.map(([name, value]) => [name.slice('raft.'.length), value]));
  return { name: MESSAGE_NAMES[typeOf(span)] ?? typeOf(span), fields: { ...named, to: copies.map(receiverOf).join(', ') } };
}

/** Groups the copies of a message that a member sent to several peers at once. */
function broadcastsOf(events: readonly Span[]): Span[][] {
  const groups: Span[][] = [];
  const keyOf = (span: Span): string => ['from', 'type', 'term', 'index', 'entries'].map((name) => text(span, `raft.${name}`)).join();
  for (const span of events) {
    const isCopy = (each: Span): boolean =>
      keyOf(each) === keyOf(span) && receiverOf(each) !== receiverOf(span) && span.wallMs - each.wallMs <= SAME_BATCH_MS;
    const group = span.parentSpanId === undefined ? groups.findLast((copies) => copies.every(isCopy)) : undefined;
    if (group) group.push(span);
    else groups.push([span]);
  }
  return groups;
}

/** Returns the steps for the old leader's last heartbeat and the silence after it. */
function silenceDrafts({ heartbeats, events }: Election, { story }: ElectionContext, roles: Map<string, Role>): Draft[] {
  const [first] = heartbeats;
  if (!first) return [];
  const texts = replayTexts().election;
  const leader = senderOf(first);
  const lastMs = Math.max(...heartbeats.map(receivedMs));
  const last = { ...texts.lastHeartbeat(leader, termOf(first)), arrows: heartbeats.map((span) => arrowOf(span)), raw: rawOf(heartbeats) };
  const before = new Map(roles.set(leader, 'leader'));
  const known = story?.lost.machine === leader && story.lost.term === termOf(first) && story.loss !== 'others' ? story : undefined;
  const role = ROLE_AFTER_LOSS[known?.loss ?? 'others'];
  const marks = [
    ...heartbeats.map((span) => ({ at: member(receiverOf(span)), text: texts.noHeartbeat, isFault: true })),
    ...(role === 'leader' ? [] : [{ at: member(leader), text: texts.roles[role], isFault: true }]),
  ];
  const words = texts.silence(leader, role, count(first, 'election.timeout_ms'));
  // Clamp the time of the leader's loss between the last heartbeat and the election's first event, because the page notices a loss slightly
  // late.
  const wallMs = Math.min(Math.max(known?.lostAtMs ?? lastMs, lastMs), events[0]!.wallMs);
  return [
    { phase: 'silence', wallMs: lastMs, roles: before, ...last },
    { wallMs, roles: new Map(roles.set(leader, role)), marks, ...words },
  ];
}

function messageDrafts(election: Election, narrator: ElectionNarrator): Draft[] {
  const texts = replayTexts().election;
  const drafts: Draft[] = [];
  let lostRounds: Span[] = [];
  for (const copies of broadcastsOf(election.events)) {
    const span = copies[0]!;
    const words = narrator.describe(copies);
    const draft = { ...words, wallMs: span.wallMs, roles: new Map(narrator.roles) };
    const isMessage = span.name === 'election.send';
    const arrows = isMessage ? copies.map((copy) => arrowOf(copy, !election.delivered.has(copy.spanId))) : [];
    const lost = arrows.filter(({ isLost }) => isLost).map(({ to }) => to.machine);
    lostRounds = typeOf(span) === 'preVote' && lost.length === arrows.length ? [...lostRounds, span] : [];
    const repeats = lostRounds.slice(LOST_ROUNDS_SHOWN);
    if (repeats.length > 1) drafts.pop();
    if (repeats.length > 0) {
      const again = texts.retries(span.wallMs - lostRounds[0]!.wallMs);
      const marks = [...new Set(repeats.map(senderOf))].map((name) => ({ at: member(name), text: again.label, isFault: true }));
      drafts.push({ ...draft, ...again, note: undefined, marks });
    } else if (!isMessage) drafts.push({ ...draft, marks: [{ at: member(senderOf(span)), text: words.label, isFault: true }] });
    else drafts.push({ ...draft, arrows, raw: rawOf(copies), caption: [words.caption, texts.lost(lost)].join(' ').trim() });
  }
  return drafts;
}

/**
 * Inserts the request and response of the first client write after the election. If the write had to wait for the election, its request is
 * placed at the time it was sent.
 */
function withFirstWrite(drafts: readonly Draft[], write: Span, client: Place, win: Span): Draft[] {
  const texts = replayTexts().election;
  const server = member(senderOf(write));
  const sentMs = write.wallMs - count(write, 'etcd.request.took_ms');
  const hasWaited = sentMs < win.wallMs - SAME_BATCH_MS;
  const lastBefore = (wallMs: number): number => drafts.findLastIndex((draft) => draft.wallMs < wallMs) + 1;
  const firstOfWrite = drafts.findIndex(({ phase }) => phase === 'write');
  const requestAt = hasWaited || firstOfWrite < 0 ? lastBefore(sentMs) : firstOfWrite;
  // Place the response after a follower's acknowledgment, even if the machines' clocks suggest otherwise.
  const storedAt = drafts.findIndex(({ raw }) => raw?.name === 'MsgAppResp' && Number(raw.fields['index']) >= count(write, 'raft.index'));
  const responseAt = Math.max(requestAt, storedAt + 1, drafts.findLastIndex((draft) => draft.wallMs <= write.wallMs) + 1);
  const request = { ...texts.write(client.part, server.machine, hasWaited), wallMs: sentMs, arrows: [{ from: client, to: server }] };
  const response = { ...texts.written(client.part), wallMs: write.wallMs, arrows: [{ from: server, to: client }] };
  return drafts
    .toSpliced(responseAt, 0, { phase: 'write', ...response })
    .toSpliced(requestAt, 0, hasWaited ? request : { phase: 'write', ...request });
}

function statesOf(roles: ReadonlyMap<string, Role>): Record<string, LaneState> {
  const labels = replayTexts().election.roles;
  return Object.fromEntries(
    [...roles].map(([name, own]) => {
      const role = RAFT_ROLES[own] ?? 'lost';
      return [name, { role, label: labels[own], tone: TONES[role] }];
    }),
  );
}

function clientOf(write: Span, { machineAt }: ElectionContext): Place {
  const { apiServer, client } = replayTexts().lanes;
  // Fall back to the member's own machine, because a loopback address maps to no machine.
  const machine = machineAt(text(write, 'client.address')) ?? write.machine;
  const isServer = text(write, 'tls.client.subject').startsWith('kube-apiserver');
  return { lane: CLIENT_LANE, machine, part: isServer ? apiServer : client, target: isServer ? `${machine}/kube-apiserver` : machine };
}

export function electionRecording(election: Election, context: ElectionContext): Recording {
  const { heartbeats, events, delivered, win, firstWrite } = election;
  const texts = replayTexts().election;
  const narrator = new ElectionNarrator(election);
  const spans = [...heartbeats, ...events];
  const names = [...new Set(spans.flatMap((span) => [senderOf(span), receiverOf(span)]))].filter((name) => name !== '');
  const takesPart = (name: string): boolean =>
    spans.some(
      (span) => senderOf(span) === name || (receiverOf(span) === name && (heartbeats.includes(span) || delivered.has(span.spanId))),
    );
  for (const name of names) narrator.roles.set(name, takesPart(name) ? 'follower' : 'unreachable');
  const oldLeader = events.find((span) => typeOf(span) === 'timeoutNow' || span.name === 'election.step_down');
  if (oldLeader) narrator.roles.set(senderOf(oldLeader), 'leader');
  let roles: ReadonlyMap<string, Role> = new Map(narrator.roles);
  const messages = [...silenceDrafts(election, context, narrator.roles), ...messageDrafts(election, narrator)];
  const client = firstWrite && clientOf(firstWrite, context);
  const drafts = client && win ? withFirstWrite(messages, firstWrite, client, win) : messages;
  const { wallMs } = drafts[0]!;
  let phase = drafts.find((draft) => draft.phase)?.phase ?? 'preVote';
  let atMs = 0;
  const steps = drafts.map(({ label, title, caption, note, raw, arrows = [], marks = [], ...draft }): Step => {
    phase = draft.phase ?? phase;
    roles = draft.roles ?? roles;
    // Never let time go backward. Another machine's clock can make a reply look older than its request.
    atMs = Math.max(atMs, draft.wallMs - wallMs);
    return { phase: texts.phases[phase], atMs, label, title, caption, note, raw, arrows, marks, states: statesOf(roles) };
  });
  const members = names.map((name) => ({ name })).sort(byNaturalName);
  const lanes = [...(client ? [{ id: CLIENT_LANE, name: client.part }] : []), ...members.map(({ name }) => ({ id: name, name: 'etcd' }))];
  const outcome = steps.findIndex(({ note }) => note?.text === texts.notes.leader);
  return {
    title: win ? texts.titleWon(win.wallMs - wallMs) : texts.titleOpen,
    wallMs,
    lanes,
    steps,
    lostTerm: heartbeats[0] && termOf(heartbeats[0]),
    ...(outcome >= 0 && { outcome }),
  };
}
