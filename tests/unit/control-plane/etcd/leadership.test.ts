import { expect, it } from 'vitest';
import { oneMember, threeMembers } from './member-bench.ts';

const METRICS = ['server_has_leader', 'server_is_leader', 'server_leader_changes_seen_total'];

it('logs and counts each new leader once', async () => {
  const { bench, clock, one, two } = await threeMembers();
  await bench.result(one.member.leadership.transferTo('2'));
  await clock.advance(200);
  expect([METRICS.map(one.metric), METRICS.map(two.metric)]).toEqual([
    [1, 0, 2],
    [1, 1, 2],
  ]);
  expect(one.logged('raft.node: elected leader')).toEqual([
    { 'local-member-id': '1', leader: '1', role: 'leader' },
    { 'local-member-id': '1', leader: '2', role: 'follower' },
  ]);
  expect([one, two].map(({ member }) => member.leadership.expiry.isPrimary)).toEqual([false, true]);
});

it('logs the loss of the leader', async () => {
  const { bench, clock, two } = await threeMembers();
  bench.isolated.add('2');
  await clock.advance(2_000);
  expect(METRICS.map(two.metric)).toEqual([0, 0, 1]);
  expect(two.logged('raft.node: lost leader')).toEqual([{ 'local-member-id': '2', leader: '0', role: 'preCandidate' }]);
});

it('logs a learner as a follower', async () => {
  const { bench } = await oneMember();
  expect((await bench.addLearner('2')).logged('raft.node')).toMatchObject([{ role: 'follower' }]);
});

it('notices a completed transfer within half a heartbeat, and gives up on one after the request timeout', async () => {
  const { bench, clock, one, two } = await threeMembers({ flags: ['--heartbeat-interval=200'] });
  await bench.result(one.member.leadership.transferTo('2'));
  expect(clock.monotonicMs()).toBe(10_100);
  bench.isolated.add('3');
  await expect(bench.result(two.member.leadership.transferTo('3'))).rejects.toThrow('leader transfer took too long');
  expect(clock.monotonicMs()).toBe(17_100);
});
