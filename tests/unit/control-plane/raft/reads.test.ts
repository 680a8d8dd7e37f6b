import { expect, test } from 'vitest';
import { ack, change, heartbeat, heartbeatReply, Host, leader, sent } from './cluster.ts';

const confirmed = ({ raft }: Host) => raft.takeReads().map(({ ctx, index }) => `${ctx}@${index}`);

test('reads share a heartbeat that leaves at once, and get the commit index', () => {
  const host = leader().propose().flush().write().receive(2, ack(2)).propose().flush().read('a').read('b');
  expect(host.take()).toEqual([sent(2, 2, heartbeat(2, 1)), sent(3, 2, heartbeat(1, 1))]);
  expect([host.take(), confirmed(host)]).toEqual([[], []]);
  expect([confirmed(host.receive(2, heartbeatReply(1))), confirmed(host)]).toEqual([['a@2', 'b@2'], []]);
});

test('only a heartbeat that left after a read confirms it', () => {
  const host = leader().read('a').flush().read('b').flush().read('c').flush().read('d');
  expect([0, 1, 1, 3].map((round) => confirmed(host.receive(2, heartbeatReply(round))))).toEqual([[], ['a@1'], [], ['b@1', 'c@1']]);
});

test('ticks repeat a waiting round, and a finished round is never reused', () => {
  const host = leader().read('a').flush();
  expect(host.tick().take(2)).toEqual([sent(2, 2, heartbeat(1, 1))]);
  expect(host.receive(2, heartbeatReply(1)).tick().take(2)).toEqual([sent(2, 2, heartbeat(1, 0))]);
  expect(host.read('a').take(2)).toEqual([sent(2, 2, heartbeat(1, 2))]);
  expect([confirmed(host), confirmed(host.receive(2, heartbeatReply(2)))]).toEqual([['a@1'], ['a@1']]);
});

test("a read needs a majority of voters, and a delayed reply doesn't withdraw an answer", () => {
  const host = leader({ voters: [1, 2, 3, 4], learners: [5] })
    .read('a')
    .flush();
  for (const id of [2, 2, 5]) host.receive(id, heartbeatReply(1));
  expect(confirmed(host.receive(2, heartbeatReply(0)).receive(3, ack(1)))).toEqual([]);
  expect(confirmed(host.receive(3, heartbeatReply(1)))).toEqual(['a@1']);
});

test('a read waits until the leader has committed an entry of its term', () => {
  const host = new Host({ log: [1], commit: 1 }).elect().read('a').flush().write().receive(2, heartbeatReply(1));
  expect([confirmed(host), confirmed(host.receive(2, ack(2)))]).toEqual([[], ['a@2']]);
  const alone = new Host({ voters: [1] }).elect().read('a');
  expect([confirmed(alone), confirmed(alone.write())]).toEqual([[], ['a@1']]);
});

test("reads and rounds don't outlive their term", () => {
  const host = leader().read('a').flush().receive(3, heartbeatReply(), 3).elect().replicateTo(2).read('b').flush();
  expect([confirmed(host.receive(2, heartbeatReply(1), 2)), confirmed(host.receive(2, heartbeatReply(1)))]).toEqual([[], ['b@2']]);
});

test('a waiting read needs a majority of the new voters', () => {
  const changed = (voters: number[]) =>
    leader({ voters: [1, 2] })
      .read('a')
      .propose(change(voters), 'conf')
      .replicateTo(2);
  expect([[1], [2], [1, 2, 3]].map((voters) => confirmed(changed(voters)))).toEqual([['a@2'], [], []]);
  expect(confirmed(changed([2]).receive(2, heartbeatReply(1)))).toEqual(['a@2']);
});

test('a follower forwards reads once it knows a leader, and returns the answer', () => {
  const host = new Host().read('lost');
  const request = { type: 'readIndex', ctx: 'a' } as const;
  expect(host.take()).toEqual([]);
  expect(host.receive(2, heartbeat()).flush().read('a').receive(3, request, 0).take()).toEqual([
    sent(2, 0, request),
    { ...sent(2, 0, request), from: 3 },
  ]);
  expect(confirmed(host.tick().receive(2, { type: 'readIndexReply', index: 7, ctx: 'a' }))).toEqual(['a@7']);
  expect(host.raft).toMatchObject({ commit: 0, ticksWaited: 1 });
});

test('a leader answers each member that asked, even if their IDs for the reads are the same', () => {
  const host = leader();
  for (const id of [2, 3]) host.receive(id, { type: 'readIndex', ctx: 'a' }, 0);
  expect(host.flush().receive(2, heartbeatReply(1)).take()).toEqual(
    [2, 3].map((id) => sent(id, 2, { type: 'readIndexReply', index: 1, ctx: 'a' })),
  );
  expect(confirmed(host)).toEqual([]);
});
