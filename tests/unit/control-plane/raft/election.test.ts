import { expect, test } from 'vitest';
import { append, heartbeat, heartbeatReply, Host, leader, preVote, preVoteReply, sent, snapshot, vote, voteReply } from './cluster.ts';

test.each([false, true])('a campaign asks each other voter once, without waiting for its own vote (pre-vote %s)', (hasPreVote) => {
  const host = new Host({ hasPreVote, log: [1, 1, 2], term: 4, learners: [4] }).campaign();
  expect(host.take()).toEqual([2, 3].map((id) => sent(id, 5, (hasPreVote ? preVote : vote)(3, 2))));
  expect(host.write().tick(9).take()).toEqual([]);
  expect(host.tick().take()).toHaveLength(2);
});

test("a candidate waits for its log to be written, but a pre-candidate doesn't", () => {
  const start = (hasPreVote: boolean) =>
    new Host({ hasPreVote })
      .receive(2, append(0, 0, [2]), 2)
      .startWrite()
      .campaign();
  const host = start(false);
  expect(host.take()).toEqual([]);
  expect(host.write().take(2)).toEqual([sent(2, 3, vote(1, 2))]);
  expect(start(true).take(2)).toEqual([sent(2, 3, preVote(1, 2))]);
  expect(start(true).receive(2, preVoteReply(true), 3).raft.role).toBe('candidate');
});

test("a candidate leads only after writing this term's vote, even if all others grant theirs", () => {
  const host = new Host().campaign().startWrite().campaign().receive(2, voteReply(true)).receive(3, voteReply(true));
  expect([host.raft.role, host.write().raft.role, host.write().raft.role]).toEqual(['candidate', 'candidate', 'leader']);
});

test.each([false, true])('a single voter leads once its vote is written (pre-vote %s)', (hasPreVote) => {
  const host = new Host({ hasPreVote, voters: [1] }).campaign();
  expect([host.raft.role, host.write().raft.role, host.raft.term]).toEqual(['candidate', 'leader', 2]);
});

test("repeated votes, learners' votes and an earlier campaign's votes don't count", () => {
  const host = new Host({ voters: [1, 2, 3, 4], learners: [5] }).campaign().receive(4, voteReply(true)).campaign().write();
  for (const id of [2, 2, 5]) host.receive(id, voteReply(true));
  expect(host.receive(3, voteReply(true), 2).raft.role).toBe('candidate');
  expect(host.receive(3, voteReply(true)).raft.role).toBe('leader');
});

test.each([2, 3, 4, 5])('a campaign among %i voters ends when it can no longer win', (size) => {
  for (const hasPreVote of [false, true]) {
    const host = new Host({ hasPreVote, voters: [1, 2, 3, 4, 5].slice(0, size) }).campaign();
    for (let count = 0; count < size / 2; count++) {
      expect(host.raft.role).not.toBe('follower');
      host.receive(2 + count, (hasPreVote ? preVoteReply : voteReply)(false));
    }
    expect([host.raft.role, host.raft.vote, host.take()]).toEqual(['follower', hasPreVote ? 0 : 1, []]);
    expect(host.events.at(-1)).toBe(`MAJORITY_REFUSED ${hasPreVote ? 1 : 2}`);
  }
});

test('votes and pre-votes count only for their own campaign', () => {
  const host = new Host({ hasPreVote: true, voters: [1, 2] }).campaign();
  host.receive(2, voteReply(true)).receive(2, voteReply(false)).receive(2, preVoteReply(true), 1).receive(2, preVoteReply(true), 3);
  expect(host.raft).toMatchObject({ role: 'pre-candidate', term: 1 });
  host.receive(2, preVoteReply(true), 2).write().receive(2, preVoteReply(true)).receive(2, preVoteReply(false));
  expect(host.raft).toMatchObject({ role: 'candidate', term: 2 });
});

test.each([
  [3, 2, true],
  [4, 2, true],
  [2, 2, false],
  [1, 3, true],
  [9, 1, false],
])('a log that ends at %i in term %i is as up to date as entry 3 of term 2: %s', (index, term, granted) => {
  const unwritten = new Host({ term: 4 }).receive(3, append(0, 0, [1, 2, 2]));
  for (const host of [new Host({ log: [1, 2, 2], term: 4 }), new Host({ base: [3, 2], term: 4 }), unwritten]) {
    expect(host.receive(2, preVote(index, term), 5).take()).toEqual([sent(2, granted ? 5 : 4, preVoteReply(granted))]);
    expect(host.receive(2, vote(index, term), 5).write().take()).toEqual([sent(2, 5, voteReply(granted))]);
    expect(host.raft.vote).toBe(granted ? 2 : 0);
  }
});

test('a vote leaves once it is written, and binds the member after a restart', () => {
  const host = new Host().receive(3, heartbeatReply(), 2).startWrite().receive(2, vote());
  expect(host.receive(3, vote()).take()).toEqual([sent(3, 2, voteReply(false))]);
  expect([host.write().take(), host.write().take(), host.take()]).toEqual([[], [sent(2, 2, voteReply(true))], []]);
  host.restart();
  expect(
    host
      .receive(3, vote(0, 0, true))
      .receive(2, vote())
      .take(),
  ).toEqual([sent(3, 2, voteReply(false)), sent(2, 2, voteReply(true))]);
  expect(host.receive(2, vote(), 3).take()).toEqual([]);
});

test('only a granted vote restarts the wait, and a pre-vote changes nothing', () => {
  const host = new Host({ log: [1] }).tick(4).receive(2, vote()).receive(2, preVote(1, 1), 2);
  expect([host.raft.ticksWaited, host.raft.takeWrite(), host.events]).toEqual([4, undefined, []]);
  expect([host.receive(2, vote(1, 1)).raft.ticksWaited, host.draws]).toEqual([0, 1]);
});

test.each([0, 3])("a known leader's rival is refused in that term only (vote %i)", (earlier) => {
  const host = new Host({ vote: earlier }).receive(2, heartbeat()).flush();
  host.receive(3, vote()).receive(3, preVote()).receive(3, preVote(), 2);
  expect(host.take()).toEqual([sent(3, 1, voteReply(false)), sent(3, 1, preVoteReply(false)), sent(3, 2, preVoteReply(true))]);
});

test("the leader's own delayed vote request is granted", () => {
  expect(new Host().receive(2, heartbeat()).flush().receive(2, vote()).write().take()).toEqual([sent(2, 1, voteReply(true))]);
});

test.each([{ voters: [2], learners: [1] }, { voters: [] }, { voters: [2] }])(
  'a non-voter never campaigns, but votes even for an unknown candidate (%j)',
  (options) => {
    const host = new Host({ ...options, checkQuorum: true }).campaign().receive(2, { type: 'timeoutNow' });
    expect([host.receive(2, heartbeat()).flush().tick(12).raft.ticksWaited, host.events]).toEqual([2, []]);
    expect(host.receive(9, vote(), 2).write().take()).toEqual([sent(9, 2, voteReply(true))]);
  },
);

test.each([vote(9, 2), preVote(9, 2)])('with check-quorum, a working leader makes members ignore a $type', (request) => {
  const following = () => new Host({ checkQuorum: true, hasPreVote: true, random: () => 0.9 }).tick(5).receive(2, heartbeat());
  const answers = (host: Host, term = 5) => host.flush().receive(3, request, term).write().take().length;
  for (const host of [following().tick(9), leader({ checkQuorum: true }).tick(15)]) {
    const { term } = host.raft;
    expect([answers(host, term + 1), host.raft.term, answers(host, term)]).toEqual([0, term, 1]);
    expect(host.receive(3, vote(9, 2, true), 5).raft).toMatchObject({ term: 5, vote: 3 });
  }
  const unprotected = [
    following().tick(10),
    following().campaign(),
    following().receive(2, heartbeatReply(), 2),
    new Host({ checkQuorum: true }),
    leader(),
  ];
  expect(unprotected.map((host) => answers(host))).toEqual([1, 1, 1, 1, 1]);
});

test.each([append(0, 0), snapshot(5, 1)])("the leader's $type protects it from campaigns, as a heartbeat does", (body) => {
  expect(new Host({ checkQuorum: true }).receive(2, body).receive(3, vote(9, 1), 2).raft).toMatchObject({ term: 1, leader: 2 });
});

test("a granted pre-vote replaces that voter's delayed refusal of an earlier campaign", () => {
  const host = new Host({ hasPreVote: true }).campaign().flush().campaign().flush().receive(2, preVoteReply(false));
  expect(host.receive(2, preVoteReply(true), 2).raft.role).toBe('candidate');
});
