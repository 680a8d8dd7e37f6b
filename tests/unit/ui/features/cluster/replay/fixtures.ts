/** The spans of an election, its recording and its steps on the map. */
import { electionBeats, type ElectionBeat } from '../../../../../../src/ui/features/cluster/replay/election-beats.ts';
import { electionRecording } from '../../../../../../src/ui/features/cluster/replay/election-recording.ts';
import { latestElection } from '../../../../../../src/ui/features/cluster/replay/election-spans.ts';
import type { Recording } from '../../../../../../src/ui/features/cluster/replay/recording.ts';
import type { Span } from '../../../../../../src/ui/model/trace/followed-request.ts';

let ids = 0;

export function span(machine: string, name: string, wallMs: number, attributes: Span['attributes'], parent?: Span): Span {
  const spanId = `s${++ids}`;
  const ownIds = { spanId, traceId: parent?.traceId ?? spanId, parentSpanId: parent?.spanId };
  return { ...ownIds, machine, component: 'etcd', name, wallMs, startMs: wallMs, endMs: wallMs, attributes };
}

/** A message such as `vote b>c`, as its sender records it. */
export function sent(message: string, term: number, wallMs: number, more: Span['attributes'] = {}, request?: Span): Span {
  const [type = '', from = '', to = ''] = message.split(/[ >]/);
  const fields = { 'raft.type': type, 'raft.from': from, 'raft.to': to, 'raft.term': term };
  return span(from, 'election.send', wallMs, { ...fields, 'election.voters': 3, 'election.timeout_ms': 250, ...more }, request);
}
export const received = (message: Span, wallMs = message.wallMs): Span =>
  span(String(message.attributes['raft.to']), 'election.receive', wallMs, { 'raft.type': message.attributes['raft.type']! }, message);
export const heard = (to: string, wallMs: number): Span => ({
  ...sent(`heartbeat a>${to}`, 2, wallMs, { 'election.age_ms': wallMs - 1_000 }),
  machine: to,
  name: 'election.last_heartbeat',
});

/** `a` has failed, and `b` wins term 3 with the vote of `c`, whose clock is 20 ms behind. Each member's spans arrive together. */
export function election(): Span[] {
  const vote = sent('vote b>c', 3, 1_400);
  const reply = sent('voteReply c>b', 3, 1_381, { 'raft.granted': true }, vote);
  const append = sent('append b>c', 3, 1_403, { 'raft.index': 9, 'raft.entries': 1 });
  const ofC = [heard('c', 1_380), received(vote, 1_380), reply, received(append, 1_384)];
  return [...ofC, heard('b', 1_400), sent('vote b>a', 3, 1_400), vote, received(reply, 1_402), append];
}

/** The last heartbeats from `a`, to `b` and the other followers. */
export const silence = (others = ['c']): Span[] => ['b', ...others].map((name) => heard(name, 1_400));

/** A message that arrives. */
export function delivered(...message: Parameters<typeof sent>): [sent: Span, received: Span] {
  const sending = sent(...message);
  return [sending, received(sending)];
}

/** `b` gets the vote of every follower, and each stores its first entry. `a` doesn't reply. */
export function victory({ term = 3, atMs = 1_400, followers = ['c'] } = {}): Span[] {
  const exchange = (type: string, wallMs: number, request: Span['attributes'], reply: Span['attributes']): Span[] =>
    followers.flatMap((name) => {
      const asked = delivered(`${type} b>${name}`, term, wallMs, { ...request, 'election.voters': followers.length + 2 });
      return [...asked, ...delivered(`${type}Reply ${name}>b`, term, wallMs, reply, asked[0])];
    });
  return [
    sent('vote b>a', term, atMs),
    ...exchange('vote', atMs, {}, { 'raft.granted': true }),
    ...exchange('append', atMs + 3, { 'raft.index': 9, 'raft.entries': 1 }, { 'raft.success': true, 'raft.index': 10 }),
  ];
}

/** After a victory, `c` stores the term's first write, and `b` responds to its client. */
export function firstWrite(atMs = 1_500): Span[] {
  const append = delivered('append b>c', 3, atMs, { 'raft.index': 10, 'raft.entries': 1 });
  const reply = delivered('appendReply c>b', 3, atMs, { 'raft.success': true, 'raft.index': 11 }, append[0]);
  return [...append, ...reply, span('b', 'election.first_write', atMs, { 'raft.term': 3, 'raft.index': 11 })];
}

const story = { lost: { machine: 'a', term: 2, held: [] }, loss: 'power', lostAtMs: 1_050 } as const;
export const recordingOf = (spans: readonly Span[], nowMs: number): Recording =>
  electionRecording(latestElection(spans, nowMs)!, { story, machineAt: () => undefined });
export const beatsOf = (spans: readonly Span[], loss: Parameters<typeof electionBeats>[1] = story): ElectionBeat[] =>
  electionBeats(latestElection(spans, 10_000)!, loss);
