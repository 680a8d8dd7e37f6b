import { expect, test } from 'vitest';
import { ack, append, entries, heartbeat, heartbeatReply, Host, leader, refusal, sent, snapshot } from './cluster.ts';

test.each([append(0, 0), append(5, 1), heartbeat(), snapshot(5, 1)])(
  'a $type ends a campaign, names the leader and restarts the wait',
  (body) => {
    for (const host of [new Host(), new Host().campaign(), new Host({ hasPreVote: true }).campaign()]) {
      const { term, vote } = host.raft;
      expect(host.tick(3).receive(2, body).raft).toMatchObject({ role: 'follower', leader: 2, ticksWaited: 0, term, vote });
      expect(host.tick(3).receive(2, body).raft.ticksWaited).toBe(0);
    }
    expect(() => leader().receive(2, body)).toThrow('Members 1 and 2 both lead term 2.');
  },
);

test.each([
  [9, 5, 4, 3],
  [4, 4, 4, 3],
  [4, 2, 2, 1],
  [3, 1, 2, 1],
  [1, 2, 1, 1],
])('an append after %i of term %i is refused at once, with the hint %i of term %i', (index, term, hintIndex, hintTerm) => {
  const host = new Host({ log: [1, 1, 3, 3], commit: 1 }).receive(2, append(index, term, [5], 4), 5);
  expect(host.take()).toEqual([sent(2, 5, refusal(index, hintIndex, hintTerm))]);
  expect([host.terms, host.raft.commit, host.write().take()]).toEqual([[1, 1, 3, 3], 1, []]);
});

test('a hint before the snapshot has term 0', () => {
  expect(new Host({ base: [3, 2], term: 2 }).receive(2, append(4, 1)).take()).toEqual([sent(2, 2, refusal(4, 2, 0))]);
});

test('a conflict replaces the rest of the log', () => {
  const host = new Host({ log: [1, 1, 1, 1], term: 2, commit: 2 }).receive(2, append(1, 1, [1, 2]));
  expect([host.terms, host.raft.durableIndex, host.take()]).toEqual([[1, 1, 2], 2, []]);
  expect(host.write().take()).toEqual([sent(2, 2, ack(3))]);
  expect(new Host({ log: [2, 2], term: 3 }).receive(2, append(0, 0, [1])).terms).toEqual([1]);
});

test('entries after an append are kept, but neither committed nor acknowledged', () => {
  const host = new Host({ log: [1, 1, 1] }).receive(2, append(1, 1, [1], 3));
  expect([host.terms, host.raft.commit, host.take(), host.raft.takeWrite()]).toEqual([[1, 1, 1], 2, [sent(2, 1, ack(2))], undefined]);
  expect(host.take()).toEqual([]);
});

test("the commit index follows the leader's, and never moves back", () => {
  const host = new Host({ log: [1, 1, 1] });
  expect([append(3, 1, [], 2), append(3, 1, [], 1), heartbeat(1), heartbeat(3)].map((body) => host.receive(2, body).raft.commit)).toEqual([
    2, 2, 2, 3,
  ]);
});

test('an append below the commit index is acknowledged at least up to it', () => {
  const host = new Host({ base: [4, 1], log: [1], commit: 5 });
  for (const body of [append(1, 1, [1]), append(4, 0)]) expect(host.receive(2, body).take()).toEqual([sent(2, 1, ack(5))]);
  expect(
    host
      .receive(2, append(2, 1, [1, 1, 1, 1]))
      .write()
      .take(),
  ).toEqual([sent(2, 1, ack(6))]);
});

test('overwriting or losing a committed entry throws', () => {
  const host = new Host({ log: [1, 1], term: 2, commit: 2 });
  expect(() => host.receive(2, append(1, 1, [2]))).toThrow('Entry 2 of term 2 would overwrite a committed entry.');
  expect(() => host.receive(2, append(0, 0, [2]))).toThrow('Entry 1 of term 2 would overwrite a committed entry.');
  expect(() => host.receive(2, heartbeat(3))).toThrow(
    'tocommit(3) is out of range [lastIndex(2)]. Was the raft log corrupted, truncated, or lost?',
  );
});

test('each write gets one acknowledgment, even while the log stays ahead of the disk', () => {
  const host = new Host().receive(2, append(0, 0, [1])).receive(2, append(1, 1, [1]));
  for (const index of [2, 3, 4]) {
    expect(
      host
        .startWrite()
        .receive(2, append(index, 1, [1]))
        .take(),
    ).toEqual([]);
    expect(host.write().take()).toEqual([sent(2, 1, ack(index))]);
  }
  expect([host.write().take(), host.take()]).toEqual([[sent(2, 1, ack(5))], []]);
});

test('repeated and empty appends are answered again, without losing a pending acknowledgment', () => {
  const host = new Host({ log: [1] }).receive(2, append(1, 1, [1]));
  expect(host.receive(2, append(0, 0, [1])).take()).toEqual([sent(2, 1, ack(1))]);
  expect(host.write().take()).toEqual([sent(2, 1, ack(2))]);
  expect(host.receive(2, append(2, 1)).receive(2, append(2, 1)).take()).toEqual([sent(2, 1, ack(2))]);
});

test("an acknowledgment waits for a new term to be written, but a heartbeat's reply doesn't", () => {
  const host = new Host({ log: [1] }).receive(2, append(1, 1), 2).startWrite();
  expect(host.receive(2, heartbeat(0, 7)).take()).toEqual([sent(2, 2, heartbeatReply(7))]);
  expect(host.write().take()).toEqual([sent(2, 2, ack(1))]);
});

test('a pre-candidate still acknowledges to the leader of its term', () => {
  expect(
    new Host({ hasPreVote: true })
      .receive(2, append(0, 0, [1]))
      .campaign()
      .flush()
      .write()
      .take(),
  ).toEqual([sent(2, 1, ack(1))]);
});

test.each([2, 4, 9])('a snapshot at %i replaces a log without its last entry, and takes effect once it is written', (index) => {
  const host = new Host({ log: [1, 1, 1, 1], term: 2, commit: 1 })
    .receive(2, snapshot(index, 2, [1, 2]))
    .startWrite()
    .apply();
  expect(host.raft).toMatchObject({
    firstIndex: index + 1,
    lastIndex: index,
    commit: index,
    applied: 0,
    durableIndex: 1,
    configuration: { voters: [1, 2, 3] },
  });
  expect(
    host
      .receive(2, snapshot(index, 2, [1, 2]))
      .receive(2, append(index, 2))
      .take(),
  ).toEqual([]);
  expect([host.write().take(), host.raft.takeWrite()]).toEqual([[sent(2, 2, ack(index))], undefined]);
  expect(host.raft).toMatchObject({ applied: index, durableIndex: index, configuration: { voters: [1, 2] } });
});

test('a snapshot of an entry in the log only commits it', () => {
  const host = new Host({ log: [1, 1, 1] }).receive(2, snapshot(2, 1));
  expect([host.terms, host.take(), host.raft.takeWrite()]).toEqual([[1, 1, 1], [sent(2, 1, ack(2))], undefined]);
  expect(host.apply().applied).toEqual(entries(0, [1, 1]));
});

test.each([snapshot(1, 1), snapshot(3, 1), snapshot(3, 2), snapshot(4, 1, [2, 3]), snapshot(9, 1, [2, 3])])(
  'a snapshot that is outdated or omits the member is answered with the commit index (%#)',
  (body) => {
    const host = new Host({ base: [2, 1], log: [1, 1], commit: 3 }).receive(2, body);
    expect([host.terms, host.raft.commit, host.take()]).toEqual([[1, 1], 3, [sent(2, 1, ack(3))]]);
  },
);

test('each write is acknowledged even if the next one starts before the messages leave', () => {
  const host = new Host().receive(2, append(0, 0, [1])).startWrite();
  host
    .receive(2, append(1, 1, [1]))
    .write()
    .startWrite();
  host.receive(2, append(2, 1, [1]));
  expect([host.take(), host.write().take(), host.write().take()]).toEqual([1, 2, 3].map((index) => [sent(2, 1, ack(index))]));
});

test('an empty append commits up to its position, even in the middle of the log', () => {
  expect(new Host({ log: [1, 1, 1] }).receive(2, append(2, 1, [], 3)).raft.commit).toBe(2);
});
