import { expect, test } from 'vitest';
import { ack, heartbeat, heartbeatReply, Host, leader, refusal, sent } from './cluster.ts';

test('heartbeats leave at their interval, which reads do not shift', () => {
  const host = leader({ heartbeatTicks: 3 });
  expect([2, 1, 0, 2, 1, 7, 0].map((ticks) => host.tick(ticks).take().length)).toEqual([0, 2, 0, 0, 2, 2, 0]);
  expect(host.tick(2).read('a').flush().tick().take()).toHaveLength(2);
});

test("a heartbeat commits only what's committed and known to match", () => {
  const host = leader({ learners: [4] })
    .propose()
    .replicateTo(2)
    .propose()
    .replicateTo(4);
  expect(host.tick().take()).toEqual([sent(2, 2, heartbeat(2)), sent(3, 2, heartbeat(1)), sent(4, 2, heartbeat(2))]);
});

test('a new leader that gets no answer steps down after one election period, in the same term', () => {
  const host = new Host({ checkQuorum: true, random: () => 0.9 }).elect();
  expect(host.tick(9).raft.role).toBe('leader');
  expect(host.tick().raft).toMatchObject({ role: 'follower', term: 2, vote: 1, leader: 0 });
  expect(host.take()).toEqual([]);
});

test.each([heartbeatReply(), ack(1), refusal(1, 0, 0)])('an answer counts for one election period (%j)', (body) => {
  const host = leader({ checkQuorum: true }).tick(10).receive(2, body);
  expect([host.tick(19).raft.role, host.tick().raft.role]).toEqual(['leader', 'follower']);
});

test("answers from a learner or from an older term don't count for check-quorum", () => {
  const host = leader({ checkQuorum: true, learners: [4] })
    .tick(10)
    .receive(4, heartbeatReply())
    .receive(2, heartbeatReply(), 1);
  expect(host.tick(10).raft.role).toBe('follower');
});

test("a leader needs no answers without check-quorum, or if it's the only voter", () => {
  expect([leader(), leader({ checkQuorum: true, voters: [1] })].map((host) => host.tick(40).raft.role)).toEqual(['leader', 'leader']);
});
