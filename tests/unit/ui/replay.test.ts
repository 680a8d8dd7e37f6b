import { describe, expect, test } from 'vitest';
import type { Lab } from '#lab';
import { layOutDiagram, layOutRow } from '../../../src/ui/features/cluster/replay/diagram-layout.ts';
import { electionRecording } from '../../../src/ui/features/cluster/replay/election-recording.ts';
import { latestElection } from '../../../src/ui/features/cluster/replay/election-spans.ts';
import { pauseCluster } from '../../../src/ui/features/cluster/replay/pause.ts';
import type { Recording } from '../../../src/ui/features/cluster/replay/recording.ts';
import { RequestTrace } from '../../../src/ui/state/lab/request-trace.svelte.ts';
import type { Span } from '../../../src/ui/model/trace/followed-request.ts';

let ids = 0;

function span(machine: string, name: string, wallMs: number, attributes: Span['attributes'], parent?: Span): Span {
  const spanId = `s${++ids}`;
  const ownIds = { spanId, traceId: parent?.traceId ?? spanId, parentSpanId: parent?.spanId };
  return { ...ownIds, machine, component: 'etcd', name, wallMs, startMs: wallMs, endMs: wallMs, attributes };
}

/** A message such as `vote b>c`, as its sender records it. */
function sent(message: string, term: number, wallMs: number, more: Span['attributes'] = {}, request?: Span): Span {
  const [type = '', from = '', to = ''] = message.split(/[ >]/);
  const fields = { 'raft.type': type, 'raft.from': from, 'raft.to': to, 'raft.term': term };
  return span(from, 'election.send', wallMs, { ...fields, 'election.voters': 3, 'election.timeout_ms': 250, ...more }, request);
}
const received = (message: Span, wallMs = message.wallMs): Span =>
  span(String(message.attributes['raft.to']), 'election.receive', wallMs, { 'raft.type': message.attributes['raft.type']! }, message);
const heard = (to: string, wallMs: number): Span => ({
  ...sent(`heartbeat a>${to}`, 2, wallMs, { 'election.age_ms': wallMs - 1_000 }),
  machine: to,
  name: 'election.last_heartbeat',
});

/** `a` has failed, and `b` wins term 3 with the vote of `c`, whose clock is 20 ms behind. Each member's spans arrive together. */
function election(): Span[] {
  const vote = sent('vote b>c', 3, 1_400);
  const reply = sent('voteReply c>b', 3, 1_381, { 'raft.granted': true }, vote);
  const append = sent('append b>c', 3, 1_403, { 'raft.index': 9, 'raft.entries': 1 });
  const ofC = [heard('c', 1_380), received(vote, 1_380), reply, received(append, 1_384)];
  return [...ofC, heard('b', 1_400), sent('vote b>a', 3, 1_400), vote, received(reply, 1_402), append];
}

const story = { lost: { machine: 'a', term: 2, held: [] }, loss: 'power', lostAtMs: 1_050 } as const;
const recordingOf = (spans: readonly Span[], nowMs: number): Recording =>
  electionRecording(latestElection(spans, nowMs)!, { story, machineAt: () => undefined });

describe('an election', () => {
  test("keeps each reply after its request although the members' clocks differ", () => {
    const { steps, title } = recordingOf(election(), 2_000);
    expect(steps.map(({ atMs, label }) => `${atMs} ${label}`)).toEqual([
      '0 Last heartbeat',
      '50 Heartbeat lost',
      '400 Vote request, term 3',
      '400 Vote granted',
      '403 Append: empty entry',
    ]);
    expect(title).toBe('A new leader in 0.4 seconds');
    expect(steps[1]!.caption).toMatch(/^a has lost power\..* between 0\.25 and 0\.5\ss/);
    expect(steps[2]!.arrows.map(({ to, isLost }) => [to.machine, isLost])).toEqual([
      ['a', true],
      ['c', false],
    ]);
    expect(steps.map(({ states }) => `${states!['a']!.label}/${states!['b']!.label}`)).toEqual([
      'leader/follower',
      'powered off/follower',
      'powered off/candidate',
      'powered off/leader',
      'powered off/leader',
    ]);
  });

  test("isn't replaced by the old leader's endless pre-votes, or for long by a member that campaigned once", () => {
    const isolated = [...election(), sent('preVote a>b', 3, 5_000)];
    expect(recordingOf(isolated, 5_100).steps).toHaveLength(5);
    const campaign = [...election(), sent('preVote c>b', 4, 5_000)];
    expect([5_100, 9_000].map((nowMs) => recordingOf(campaign, nowMs).title)).toEqual([
      'An election without a winner',
      'A new leader in 0.4 seconds',
    ]);
  });

  test("isn't there without a vote", () => {
    expect(latestElection([sent('append b>c', 3, 0)], 0)).toBeUndefined();
  });

  test('stays in memory however long a member keeps campaigning, and so does a command in an idle cluster', () => {
    const trace = new RequestTrace(() => ({ request: () => undefined, cancel: () => undefined }));
    let take!: (each: Span) => void;
    const on = (type: string, listener: typeof take) => {
      if (type === 'span') take = listener;
      return () => undefined;
    };
    trace.attach({ on } as Pick<Lab, 'on'>, () => undefined);
    const command = span('workstation', 'kubectl', 0, {});
    [command, ...election()].forEach(take);
    for (let n = 0; n < 10_000; n++) {
      take(sent('preVote a>b', 3, 5_000 + n));
      take(span('b', 'get /readyz', n, { 'url.path': '/readyz' }));
    }
    expect(trace.electionSpans.length).toBeLessThanOrEqual(600);
    expect(recordingOf(trace.electionSpans, 20_000).steps).toHaveLength(5);
    expect(trace.spans).toEqual([command]);
    for (let n = 0; n < 10_000; n++) take({ ...span('b', 'list pods', n, {}), traceId: `poll ${n}` });
    expect([trace.spans[0], trace.spans.length <= 6_000]).toEqual([command, true]);
  });
});

describe('the diagram', () => {
  const recording = recordingOf(election(), 2_000);

  test("shows only the current phase's messages and lanes if not all lanes fit", () => {
    expect(layOutDiagram(recording, 4, 800).indexes).toEqual([0, 1, 2, 3, 4]);
    const narrow = layOutDiagram(recording, 4, 200);
    expect([narrow.indexes, narrow.lanes.map(({ id }) => id), narrow.width]).toEqual([[4], ['b', 'c'], 200]);
  });

  test.each([300, 800])('keeps all words inside its %i pixels', (width) => {
    const diagram = layOutDiagram(recording, 0, width);
    const rows = recording.steps.map((step) => layOutRow(step, diagram, 'not delivered', (text) => text.length * 7));
    for (const { x, width: own } of rows.flatMap(({ label, asides, marks }) => [...(label ? [label] : []), ...asides, ...marks])) {
      expect(x - own / 2).toBeGreaterThanOrEqual(diagram.gutter - 0.01);
      expect(x + own / 2).toBeLessThanOrEqual(width + 0.01);
    }
  });
});

describe('the pause', () => {
  function pausable(rate: number) {
    const listeners = new Set<() => void>();
    const time = { rate, setRate: (wanted: number) => Promise.resolve(void (time.rate = wanted)) };
    const on = (_type: string, listener: () => void) => (listeners.add(listener), () => listeners.delete(listener));
    const course: { present?: { session: object } | undefined } = {};
    const resume = pauseCluster({ time, on } as unknown as Lab, { learning: { course } } as never);
    return { time, course, resume, changeCluster: () => listeners.forEach((listener) => listener()) };
  }

  test('ends at the earlier speed, and leaves a paused cluster paused', () => {
    for (const rate of [10, 0]) {
      const { time, resume } = pausable(rate);
      expect(time.rate).toBe(0);
      resume();
      expect(time.rate).toBe(rate);
    }
  });

  test("ends for the learner's own cluster when a lesson that came in between is closed", () => {
    const { time, course, resume, changeCluster } = pausable(1);
    course.present = { session: {} };
    resume();
    changeCluster();
    expect(time.rate).toBe(0);
    course.present = undefined;
    changeCluster();
    expect(time.rate).toBe(1);
  });
});
