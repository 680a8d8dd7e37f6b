import { describe, expect, it } from 'vitest';
import type { Message } from '#raft';
import { oneMember, threeMembers, type BenchMember } from './member-bench.ts';

const spansNamed = ({ spans }: BenchMember, name: string) => spans.filter((span) => span.name === `election.${name}`);
const summaryOf = ({ spans }: BenchMember): string[] =>
  spans.map(({ name, attributes }) => [name.slice('election.'.length), attributes['raft.type'], attributes['raft.to']].join(' ').trim());

/** Three members after their first write and heartbeats, without the spans of their first election. */
async function settledMembers() {
  const cluster = await threeMembers();
  await cluster.one.put('a');
  await cluster.clock.advance(100);
  for (const { spans } of cluster.bench.members.values()) spans.length = 0;
  return cluster;
}

describe('the spans of an election', () => {
  it('leave out the messages of a stable cluster', async () => {
    const { clock, one, two } = await settledMembers();
    await two.put('b');
    await two.call('KV/Range', { key: 'b' });
    await clock.advance(200);
    expect([one.spans, two.spans]).toEqual([[], []]);
  });

  it('follow a transfer from the request to the first heartbeats and the first write', async () => {
    const { bench, clock, one, two, three } = await settledMembers();
    await bench.result(one.member.leadership.transferTo('2'));
    await three.put('b');
    await three.put('c');
    await clock.advance(200);
    expect(summaryOf(one)[0]).toBe('send timeoutNow etcd-2');
    expect(summaryOf(three)).toEqual([
      'receive vote',
      'send voteReply etcd-2',
      'receive append',
      'send appendReply etcd-2',
      'receive heartbeat',
      'send heartbeatReply etcd-2',
      'send propose etcd-2',
      'receive append',
      'send appendReply etcd-2',
      'first_write',
    ]);
    expect([spansNamed(one, 'step_down'), spansNamed(two, 'last_heartbeat')]).toEqual([[], []]);
    const [vote, append] = spansNamed(two, 'send').filter(({ attributes }) => attributes['raft.to'] === 'etcd-3');
    expect([three.spans[0]!.parent, three.spans[1]!.parent]).toEqual([vote!.id, vote!.id]);
    expect(append!.attributes).toEqual({
      'etcd.member.name': 'etcd-2',
      'raft.type': 'append',
      'raft.from': 'etcd-2',
      'raft.to': 'etcd-3',
      'raft.term': 3,
      'raft.index': 8,
      'raft.logTerm': 2,
      'raft.commit': 8,
      'raft.entries': 1,
      'election.voters': 3,
      'election.timeout_ms': 1_000,
    });
    expect(spansNamed(three, 'first_write')[0]!.attributes).toEqual({
      'etcd.member.name': 'etcd-3',
      'raft.term': 3,
      'raft.index': 10,
      'etcd.request.id': three.spans[6]!.attributes['etcd.request.id'],
      'etcd.request.took_ms': 0,
      'client.address': '10.0.0.9',
      'tls.client.subject': '',
    });
  });

  it("begin with the lost leader's last heartbeat, and include its step-down", async () => {
    const { bench, clock, one, two, three } = await settledMembers();
    bench.isolated.add('1');
    await clock.advance(2_500);
    expect(spansNamed(one, 'step_down').map(({ attributes }) => attributes['raft.term'])).toEqual([2]);
    for (const follower of [two, three]) {
      expect(spansNamed(follower, 'last_heartbeat')).toEqual([follower.spans[0]]);
      expect(follower.spans[0]!.attributes).toMatchObject({ 'raft.type': 'heartbeat', 'raft.from': 'etcd-1' });
      expect(follower.spans[0]!.attributes).not.toHaveProperty(['raft.round']);
    }
  });

  it.each([
    ['sends', 'preVote'],
    ['sends', 'vote'],
    ['receives', 'preVote'],
    ['receives', 'vote'],
  ] as const)("have the last heartbeat's age when a member %s a %s", async (direction, type) => {
    const { clock, one } = await oneMember();
    const { elections } = one.member;
    const message = { type, from: 0xab, to: 1, term: 3, index: 0, logTerm: 0, transfer: false, trace: 'parent' };
    elections.received({ type: 'heartbeat', from: 0xab, to: 1, term: 2, commit: 0, round: 0 });
    await clock.advance(70);
    if (direction === 'sends') elections.sending([message]);
    else elections.received(message);
    expect(spansNamed(one, 'last_heartbeat').map(({ attributes }) => attributes)).toMatchObject([
      { 'election.age_ms': 70, 'raft.from': 'ab' },
    ]);
  });

  it.each([
    ['an acknowledgment of the first append', { to: 2, success: true, index: 5 }, 'first'],
    ['an acknowledgment of both appends', { to: 2, success: true, index: 6 }, 'second'],
    ['a refusal', { to: 2, success: false, index: 4 }, 'second'],
    ['an acknowledgment of an earlier append', { to: 2, success: true, index: 4 }, undefined],
    ['a reply to another member', { to: 3, success: true, index: 6 }, undefined],
  ])('link %s to its request', async (_name, fields, parent) => {
    const { one } = await oneMember();
    const { elections } = one.member;
    for (const [at, trace] of ['first', 'second'].entries()) {
      const entries = [{ index: 5 + at, term: 3, kind: 'normal', data: '' } as const];
      elections.received({ type: 'append', from: 2, to: 1, term: 3, index: 4 + at, logTerm: 3, commit: 4, entries, trace });
    }
    const reply: Message = { type: 'appendReply', from: 1, term: 3, ...fields };
    elections.sending([{ type: 'heartbeatReply', from: 1, to: 2, term: 3, round: 0 }, reply, reply]);
    expect(spansNamed(one, 'send').map((span) => span.parent)).toEqual(parent ? [parent] : []);
  });
});
