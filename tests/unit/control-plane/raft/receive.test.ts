import { expect, test } from 'vitest';
import {
  ack,
  append,
  heartbeat,
  heartbeatReply,
  Host,
  leader,
  preVote,
  preVoteReply,
  refusal,
  sent,
  snapshot,
  vote,
  voteReply,
} from './cluster.ts';

const replies = [
  ack(1),
  refusal(1, 0, 0),
  heartbeatReply(),
  voteReply(true),
  voteReply(false),
  preVoteReply(false),
  { type: 'readIndexReply', index: 1, ctx: 'a' } as const,
];
const outdated = (index: number) => ({ type: 'appendReply', success: false, index }) as const;

test.each([
  { body: append(1, 1, [2], 2), answers: [outdated(1)] },
  { body: heartbeat(1), answers: [outdated(0)] },
  { body: snapshot(5, 2), answers: [outdated(0)] },
  { body: preVote(9, 2), answers: [preVoteReply(false)] },
  ...[...replies, vote(9, 2), { type: 'timeoutNow' } as const].map((body) => ({ body, answers: [] })),
])('a $body.type from an older term changes nothing', ({ body, answers }) => {
  const host = new Host({ log: [1], term: 3 }).tick().receive(2, body, 2);
  expect(host.take()).toEqual(answers.map((answer) => sent(2, 3, answer)));
  expect(host.raft).toMatchObject({ role: 'follower', term: 3, vote: 0, leader: 0, commit: 0, lastIndex: 1, ticksWaited: 1 });
  expect(host.raft.takeReads()).toEqual([]);
});

test.each(replies)('the newer term of a $type counts only if a member sent it', (body) => {
  const host = leader({ learners: [4], checkQuorum: true });
  expect([host.receive(9, body, 3).raft.term, host.receive(4, body, 3).raft.term]).toEqual([2, 3]);
});

test.each([append(0, 0), heartbeat(), snapshot(5, 3)])(
  'a leader follows a $type from a newer term, even from an unknown sender',
  (body) => {
    expect(leader({ checkQuorum: true }).receive(9, body, 3).raft).toMatchObject({ role: 'follower', term: 3, leader: 9 });
  },
);

test.each([preVote(9, 9), preVoteReply(true)])("a newer term in a $type doesn't depose the leader", (body) => {
  expect(leader().receive(2, body, 9).raft).toMatchObject({ role: 'leader', term: 2 });
});
