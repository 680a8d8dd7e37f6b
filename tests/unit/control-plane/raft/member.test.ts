import { expect, test } from 'vitest';
import { entries, heartbeat, heartbeatReply, Host, leader } from './cluster.ts';

test('a member resumes from its disk without a message, a write or an event', () => {
  const host = new Host({ base: [4, 1], log: [2, 2], term: 3, vote: 2, commit: 5 });
  expect(host.raft).toMatchObject({ id: 1, role: 'follower', term: 3, vote: 2, leader: 0, ticksWaited: 0, transferTarget: 0 });
  expect(host.raft).toMatchObject({ commit: 5, applied: 4, firstIndex: 5, lastIndex: 6, durableIndex: 6 });
  expect([host.take(), host.raft.takeWrite(), host.events, host.draws]).toEqual([[], undefined, [], 1]);
  expect(host.apply().applied).toEqual(entries(4, [2]));
});

test.each([0, 2])('a snapshot that was stored just before a crash raises the term and the commit index (vote %i)', (vote) => {
  expect(new Host({ base: [9, 4], term: 3, vote, commit: 1 }).raft.takeWrite()?.state).toEqual({ term: 4, vote: 0, commit: 9 });
  expect(new Host({ base: [9, 4], term: 4, vote }).raft.vote).toBe(vote);
});

test.each([
  [0, 10],
  [0.59, 15],
  [0.999, 19],
])('the random number %d makes a timeout of %i ticks', (value, ticks) => {
  const host = new Host({ random: () => value }).tick(ticks - 1);
  expect(host.raft).toMatchObject({ role: 'follower', ticksWaited: ticks - 1 });
  expect(host.tick().raft).toMatchObject({ role: 'candidate', ticksWaited: 0 });
});

test('waiting messages and reads are bounded', () => {
  const follower = new Host();
  const host = leader();
  for (let count = 0; count <= 16_384; count++) {
    follower.receive(2, heartbeat()).propose().read('a').receive(2, { type: 'readIndexReply', index: 1, ctx: 'a' });
    host.read('a');
  }
  host.receive(3, { type: 'readIndex', ctx: 'dropped' }, 0).flush().receive(2, heartbeatReply(1));
  expect(host.take()).toEqual([]);
  host.read('b').flush().receive(2, heartbeatReply(2));
  expect([follower.take().length, follower.raft.takeReads().length, host.raft.takeReads().length]).toEqual([16_384, 16_384, 16_384]);
});
