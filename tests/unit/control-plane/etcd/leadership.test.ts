import { expect, it } from 'vitest';
import { Bench, oneMember, threeMembers } from './member-bench.ts';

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

it('logs which leader it has lost', async () => {
  const { bench, clock, two } = await threeMembers();
  bench.isolated.add('2');
  await clock.advance(2_000);
  expect(METRICS.map(two.metric)).toEqual([0, 0, 1]);
  expect(two.logged('raft.node: lost leader')).toEqual([{ 'local-member-id': '2', leader: '1', role: 'preCandidate' }]);
});

it("doesn't log a lost leader while it campaigns for its first one", async () => {
  const bench = new Bench();
  bench.isolated.add('1');
  const one = (await bench.startCluster(2))[0]!;
  await bench.clock.advance(2_000);
  expect([one.member.raft.role, one.logged('raft.node')]).toEqual(['pre-candidate', []]);
});

it("logs a joining learner's leader, and its role as follower", async () => {
  const { bench } = await oneMember();
  expect((await bench.addLearner('2')).logged('raft.node')).toEqual([{ 'local-member-id': '2', leader: '1', role: 'follower' }]);
});

it('notices a completed transfer within half a heartbeat, and gives up on one after the request timeout', async () => {
  const { bench, clock, one, two } = await threeMembers({ flags: ['--heartbeat-interval=200'] });
  await bench.result(one.member.leadership.transferTo('2'));
  expect(clock.monotonicMs()).toBe(10_100);
  bench.isolated.add('3');
  await expect(bench.result(two.member.leadership.transferTo('3'))).rejects.toThrow('leader transfer took too long');
  expect(clock.monotonicMs()).toBe(17_100);
});
