import { expect, test } from 'vitest';
import { ack, append, entries, heartbeat, Host, leader, sent, snapshot, vote, voteReply } from './cluster.ts';

test('one write is in progress at a time, and the next holds everything since', () => {
  const host = new Host({ log: [1] }).receive(2, append(1, 1, [1], 1));
  const first = host.raft.takeWrite();
  host
    .receive(3, vote(2, 1), 2)
    .receive(3, append(2, 1, [2]))
    .receive(3, append(3, 2, [2], 3));
  expect(host.raft.takeWrite()).toBeUndefined();
  expect(first).toEqual({ state: { term: 1, vote: 0, commit: 1 }, firstIndex: 2, entries: entries(1, [1]) });
  host.raft.finishWrite();
  expect(host.raft.takeWrite()).toEqual({ state: { term: 2, vote: 3, commit: 3 }, firstIndex: 3, entries: entries(2, [2, 2]) });
});

test("a write isn't limited to the size of an append", () => {
  expect(leader({ maxAppendLength: 1 }).propose('ab').propose('cd').raft.takeWrite()?.entries).toHaveLength(2);
});

test("a term or a vote alone causes a write, but a commit index doesn't", () => {
  const start = () => new Host({ log: [1] });
  expect(start().receive(2, heartbeat(1)).raft.takeWrite()).toBeUndefined();
  expect(start().receive(2, heartbeat(1), 2).raft.takeWrite()).toEqual({
    state: { term: 2, vote: 0, commit: 1 },
    firstIndex: 2,
    entries: [],
  });
  expect(start().receive(2, vote(1, 1)).raft.takeWrite()?.state).toEqual({ term: 1, vote: 2, commit: 0 });
  expect(() => start().raft.finishWrite()).toThrow('No write is in progress.');
});

test.each([0, 1, 2])('entries after %i that are replaced during a write are written again before they count', (index) => {
  const host = new Host({ log: [1] }).receive(2, append(1, 1, [1, 1])).startWrite();
  host
    .receive(3, append(index, Math.min(index, 1), [2], index + 1), 2)
    .write()
    .apply();
  expect([host.raft.durableIndex, host.raft.applied, host.take()]).toEqual([index, index, []]);
  expect(host.write().take()).toEqual([sent(3, 2, ack(index + 1))]);
  expect(host.disk.entries).toEqual(entries(0, [...[1, 1].slice(0, index), 2]));
});

test('a snapshot that arrives during a write goes into the next one, with the entries after it', () => {
  const host = new Host({ term: 2 }).receive(2, append(0, 0, [1, 1, 1])).startWrite();
  host
    .receive(3, snapshot(2, 3), 3)
    .receive(3, append(2, 3, [3], 3))
    .write()
    .apply();
  expect([host.raft.durableIndex, host.raft.applied, host.take()]).toEqual([0, 0, []]);
  expect(host.raft.takeWrite()).toEqual({
    state: { term: 3, vote: 0, commit: 3 },
    snapshot: snapshot(2, 3).snapshot,
    firstIndex: 3,
    entries: entries(2, [3]),
  });
  host.raft.finishWrite();
  expect([host.apply().applied, host.take()]).toEqual([entries(2, [3]), [sent(3, 3, ack(3))]]);
});

test('a second snapshot during the write of the first gets its own write', () => {
  const host = new Host()
    .receive(2, snapshot(5, 1, [1, 2]))
    .startWrite()
    .receive(2, snapshot(9, 1))
    .write()
    .apply();
  expect([host.raft.applied, host.raft.configuration.voters, host.take()]).toEqual([5, [1, 2], [sent(2, 1, ack(5))]]);
  expect([host.write().raft.applied, host.disk.snapshot.index, host.take()]).toEqual([9, 9, [sent(2, 1, ack(9))]]);
});

test('a snapshot is still written after a newer term starts', () => {
  expect(new Host().receive(2, snapshot(5, 1)).receive(3, heartbeat(), 2).write().disk).toMatchObject({ term: 2, snapshot: { index: 5 } });
});

test("a stored entry that's replaced during a write stops counting at once", () => {
  const host = new Host({ log: [1, 1] }).receive(2, append(2, 1, [1])).startWrite();
  expect(host.receive(3, append(1, 1, [2], 2), 2).apply().raft).toMatchObject({ commit: 2, durableIndex: 1, applied: 1 });
});

test("an acknowledgment doesn't wait for a vote to be written", () => {
  expect(new Host({ log: [1] }).receive(2, vote(1, 1)).receive(2, append(1, 1)).take()).toEqual([sent(2, 1, ack(1))]);
});

test("a stored vote doesn't wait for entries to be written", () => {
  const host = new Host().receive(2, vote()).write();
  host.receive(2, append(0, 0, [1])).startWrite();
  expect(host.take()).toEqual([sent(2, 1, voteReply(true))]);
});
