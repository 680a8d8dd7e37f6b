import { expect, test } from 'vitest';
import { ack, append, change, heartbeat, Host, leader, preVote, sent, vote } from './cluster.ts';

const timeoutNow = { type: 'timeoutNow' } as const;

test('the target is told to campaign once, when it has acknowledged the whole log', () => {
  const host = leader({ voters: [1, 2, 3, 4] })
    .propose()
    .flush()
    .transfer(2);
  expect(host.receive(3, ack(2)).take()).toEqual([]);
  expect([host.receive(2, ack(2)).take(), host.take()]).toEqual([[sent(2, 2, timeoutNow)], []]);
});

test('a transfer ends one election period after it started, even if the target is named again', () => {
  const host = leader({ random: () => 0.9 })
    .tick(4)
    .transfer(2)
    .tick(5)
    .transfer(2);
  expect([host.tick(4).raft.transferTarget, host.tick().raft.transferTarget, host.raft.propose('normal', '')]).toEqual([2, 0, 'accepted']);
});

test('another target starts a new transfer', () => {
  const host = leader().transfer(2).tick(5).flush().transfer(3);
  expect([host.take(), host.tick(9).raft.transferTarget]).toEqual([[sent(3, 2, timeoutNow)], 3]);
});

test('learners and unknown IDs are ignored as targets, and naming the leader cancels the transfer', () => {
  const host = leader({ learners: [4] });
  expect([4, 9, 1, 2, 4, 9, 1].map((id) => host.transfer(id).raft.transferTarget)).toEqual([0, 0, 0, 2, 2, 2, 0]);
  expect(host.take()).toEqual([]);
});

test('a change cancels the transfer only if it removes the target', () => {
  const target = (id: number) =>
    leader()
      .propose(change([1, 2]), 'conf')
      .transfer(id)
      .replicateTo(2).raft.transferTarget;
  expect([target(2), target(3)]).toEqual([2, 0]);
});

test("a transfer doesn't postpone check-quorum", () => {
  expect(leader({ checkQuorum: true }).tick(19).transfer(2).tick().raft).toMatchObject({ role: 'follower', transferTarget: 0 });
});

test('a follower starts no transfer', () => {
  const host = new Host().receive(2, heartbeat()).flush().transfer(3);
  expect([host.take(), host.raft.transferTarget]).toEqual([[], 0]);
});

test.each([false, true])('the target skips the pre-vote, and only its first campaign is a transfer (pre-vote %s)', (hasPreVote) => {
  const host = new Host({ hasPreVote }).receive(2, timeoutNow);
  expect(host.take(2)).toEqual([sent(2, 2, vote(0, 0, true))]);
  expect(host.receive(2, timeoutNow).take()).toEqual([]);
  expect(host.tick(10).take(2)).toEqual([sent(2, 3, hasPreVote ? preVote() : vote())]);
});

test('the target asks for votes only once its log is on its disk', () => {
  // The message is left over from a canceled transfer, so newer entries have overtaken it.
  const host = new Host().receive(2, append(0, 0, [1])).startWrite();
  expect(host.receive(2, timeoutNow).take()).toEqual([]);
  expect(host.write().take()).toEqual([2, 3].map((id) => sent(id, 2, vote(1, 1, true))));
});

test("telling the target to campaign doesn't extend the transfer", () => {
  const host = leader().propose().transfer(2).tick(9).flush();
  expect(host.receive(2, ack(2)).take()).toEqual([sent(2, 2, timeoutNow)]);
  expect(host.tick().raft.transferTarget).toBe(0);
});

test('with check-quorum, a leader still ignores ordinary campaigns during a transfer', () => {
  expect(leader({ checkQuorum: true }).transfer(2).receive(3, vote(1, 2), 3).raft).toMatchObject({ role: 'leader', term: 2 });
});
