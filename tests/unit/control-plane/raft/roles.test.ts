import { expect, test } from 'vitest';
import { ack, append, heartbeat, heartbeatReply, Host, leader, preVote, preVoteReply, sent, snapshot, vote, voteReply } from './cluster.ts';

const starts = {
  follower: () => new Host({ vote: 2 }).receive(2, heartbeat()),
  learner: () => new Host({ voters: [2, 3], learners: [1] }).receive(2, heartbeat()),
  'pre-candidate': () => new Host({ hasPreVote: true }).campaign(),
  candidate: () => new Host().campaign(),
  leader: () => leader().transfer(2),
};

test.each(Object.entries(starts))('a newer term resets a %s, with one event and one new timeout', (role, start) => {
  const host = start().flush().tick(3);
  const [draws, events] = [host.draws, host.events.length];
  host.receive(3, heartbeatReply(), 7);
  expect(host.raft).toMatchObject({
    role: role === 'learner' ? role : 'follower',
    term: 7,
    vote: 0,
    leader: 0,
    ticksWaited: 0,
    transferTarget: 0,
  });
  expect([host.draws - draws, host.events.slice(events), host.take()]).toEqual([1, ['NEWER_TERM 7'], []]);
});

test('each role but pre-candidate draws one timeout', () => {
  const host = new Host({ hasPreVote: true, checkQuorum: true });
  const state = ({ raft, draws }: Host) => [raft.role, draws, raft.ticksWaited];
  expect(state(host.tick(20))).toEqual(['pre-candidate', 1, 0]);
  expect(state(host.tick().receive(2, heartbeat()))).toEqual(['follower', 2, 0]);
  expect(state(host.tick(11).receive(2, preVoteReply(true), 2))).toEqual(['candidate', 3, 0]);
  expect(state(host.tick().write().receive(2, voteReply(true)))).toEqual(['leader', 4, 0]);
  expect(state(host.tick(10))).toEqual(['follower', 5, 0]);
  expect(host.events.slice(2)).toEqual([
    'LEADER_FOUND 1',
    'ELECTION_TIMEOUT 1',
    'MAJORITY_GRANTED 1',
    'MAJORITY_GRANTED 2',
    'QUORUM_LOST 2',
  ]);
});

test('each campaign waits for its own timeout', () => {
  const values = [0, 0.5, 0.2];
  const host = new Host({ random: () => values.shift() ?? 0 });
  expect([10, 14, 1, 11, 1].map((ticks) => host.tick(ticks).raft.term)).toEqual([2, 2, 3, 3, 4]);
});

test.each([false, true])('a campaign forgets the leader, and only a real one changes the term and the vote (pre-vote %s)', (hasPreVote) => {
  const { raft } = new Host({ hasPreVote, vote: 2 }).receive(2, heartbeat()).campaign();
  expect([raft.leader, raft.term, raft.vote]).toEqual(hasPreVote ? [0, 1, 2] : [0, 2, 1]);
});

test('steady traffic causes no event and no new timeout', () => {
  const host = new Host()
    .receive(2, heartbeat())
    .receive(2, append(0, 0, [1], 1))
    .write()
    .apply()
    .tick();
  expect([host.events, host.draws]).toEqual([[], 1]);
});

test('a new leader sends an empty entry to every other member at once', () => {
  const host = new Host({ log: [1], learners: [4] }).elect();
  expect(host.raft).toMatchObject({ role: 'leader', leader: 1, vote: 1 });
  expect(host.take()).toEqual([2, 3, 4].map((id) => sent(id, 2, append(1, 1, [2]))));
});

test('a reelected leader assumes nothing from its earlier term', () => {
  const host = leader().receive(2, heartbeatReply(), 3).elect().receive(2, ack(2), 2).write();
  expect([host.raft.matchIndex(2), host.raft.commit]).toEqual([0, 1]);
});

test('the role stays the same if the state machine has no transition', () => {
  const follower = new Host({ without: 'ELECTION_TIMEOUT' }).tick(11);
  expect([follower.raft.role, follower.raft.term, follower.take(), follower.events]).toEqual(['follower', 1, [], ['ELECTION_TIMEOUT 1']]);
  expect(new Host({ without: 'MAJORITY_GRANTED' }).elect().propose().raft).toMatchObject({ role: 'candidate', leader: 0, lastIndex: 0 });
});

test('replies that wait for the disk are dropped when their term ends', () => {
  const waiting = () =>
    new Host()
      .receive(2, vote())
      .receive(2, append(0, 0, [1]))
      .startWrite();
  expect(waiting().receive(3, heartbeatReply(), 2).write().write().take()).toEqual([]);
  expect(waiting().campaign().write().write().take()).toEqual([2, 3].map((id) => sent(id, 2, vote(1, 1))));
  expect(waiting().receive(3, append(0, 0), 2).write().write().take()).toEqual([sent(3, 2, ack(0))]);
});

test.each<[string, (host: Host) => Host]>([
  ['a heartbeat', (host) => host.receive(2, heartbeat())],
  ['a refused append', (host) => host.receive(2, append(5, 2))],
  ['an ignored snapshot', (host) => host.receive(2, snapshot(5, 2, [2, 3]))],
  ['an outdated append', (host) => host.receive(3, append(0, 0), 1)],
  ['a refused vote', (host) => host.receive(3, vote())],
  ['a granted pre-vote', (host) => host.receive(3, preVote(1, 2), 3)],
  ['becoming a pre-candidate', (host) => host.campaign()],
  ['becoming a follower again', (host) => host.campaign().receive(2, heartbeat())],
])('replies that wait for the disk still leave after %s', (_, interrupt) => {
  const host = new Host({ hasPreVote: true, term: 2 }).receive(2, vote()).receive(2, append(0, 0, [2]));
  expect(interrupt(host.startWrite()).flush().write().take()).toEqual([sent(2, 2, voteReply(true)), sent(2, 2, ack(1))]);
});
