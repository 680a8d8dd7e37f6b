import { expect, test } from 'vitest';
import { ack, append, change, entries, heartbeat, heartbeatReply, Host, leader, sent, snapshot } from './cluster.ts';

test("a leader counts its own copy once it's written, and never a learner's", () => {
  const host = leader({ learners: [4] })
    .propose()
    .startWrite()
    .propose()
    .receive(2, ack(3))
    .receive(4, ack(3));
  expect([1, 2, 3, 4, 9].map((id) => host.raft.matchIndex(id))).toEqual([1, 3, 1, 3, 0]);
  expect([host.raft.commit, host.write().raft.commit, host.write().raft.commit]).toEqual([1, 2, 3]);
  expect([1, 2].map((id) => host.receive(2, heartbeat(), 3).raft.matchIndex(id))).toEqual([0, 0]);
});

test('followers can commit without the leader, which applies the entry after its own write', () => {
  const host = leader().propose().startWrite().receive(2, ack(2)).receive(3, ack(2)).apply();
  expect([host.raft.commit, host.raft.applied, host.write().apply().raft.applied]).toEqual([2, 1, 2]);
});

test("entries of older terms are committed only with one of the leader's term", () => {
  const host = new Host({ log: [1, 1] }).elect().propose().write();
  expect(host.receive(2, ack(2)).receive(3, ack(2)).raft.commit).toBe(0);
  expect(host.receive(2, ack(3)).apply().apply().applied).toEqual(entries(0, [1, 1, 2]));
});

test('removing a voter can commit more entries, which are applied in the same call', () => {
  const host = leader({ voters: [1, 2] })
    .propose(change([1]), 'conf')
    .propose()
    .write()
    .receive(2, ack(2));
  expect([host.raft.commit, host.apply().raft.applied]).toEqual([2, 3]);
});

test("adding a voter doesn't take back a commit", () => {
  expect(
    leader()
      .propose(change([1, 2, 3, 4]), 'conf')
      .propose()
      .replicateTo(2).raft.commit,
  ).toBe(3);
});

test("the callback may propose, but a change isn't applied until the callback returns", () => {
  const { raft } = leader({ voters: [1] })
    .propose('', 'conf')
    .write();
  raft.applyCommitted(() => void raft.propose('conf', 'next'));
  expect([raft.applied, raft.entryAt(3)]).toEqual([2, ...entries(2, [2])]);
});

test("a pending change doesn't delay the commit of the entries before it", () => {
  expect(leader().propose().propose('', 'conf').write().receive(2, ack(2)).raft.commit).toBe(2);
});

test("appends, heartbeats and reads carry a commit index that's ahead of the leader's disk", () => {
  const host = leader().propose().flush().receive(2, ack(2)).receive(3, ack(2));
  expect(host.tick().take(2)).toEqual([sent(2, 2, append(2, 2, [], 2)), sent(2, 2, heartbeat(2))]);
  host.read('a').receive(2, { type: 'readIndex', ctx: 'b' }, 0).flush().receive(3, heartbeatReply(1));
  expect(host.take()).toEqual([sent(2, 2, { type: 'readIndexReply', index: 2, ctx: 'b' })]);
  expect([host.raft.takeReads(), host.raft.durableIndex]).toEqual([[{ ctx: 'a', index: 2 }], 1]);
});

test('promoting a learner can commit the entries that it already has', () => {
  const host = leader({ voters: [1, 2], learners: [3] });
  host.propose(change([1, 2, 3]), 'conf').propose();
  host.write().receive(3, ack(3)).receive(2, ack(2));
  expect([host.raft.commit, host.apply().raft.commit]).toEqual([2, 3]);
});

test("committed entries aren't applied once a snapshot has replaced them, even before its write starts", () => {
  const host = new Host({ log: [1], commit: 1 }).receive(2, snapshot(5, 1));
  expect([host.apply().applied, host.write().raft.applied]).toEqual([[], 5]);
});
