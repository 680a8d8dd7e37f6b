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
  expect(one.messages('raft.node')).toEqual([
    'raft.node: 1 elected leader 1 at term 2',
    'raft.node: 1 lost leader 1 at term 3',
    'raft.node: 1 elected leader 2 at term 3',
  ]);
  expect([one, two].map(({ member }) => member.leadership.expiry.isPrimary)).toEqual([false, true]);
});

it('logs a changed leader if it has missed the election', async () => {
  const { bench, clock, one, three } = await threeMembers();
  bench.isolated.add('3');
  await bench.result(one.member.leadership.transferTo('2'));
  bench.isolated.delete('3');
  await clock.advance(200);
  expect(three.messages('raft.node').at(-1)).toBe('raft.node: 3 changed leader from 1 to 2 at term 3');
});

it('logs which leader it has lost', async () => {
  const { bench, clock, two } = await threeMembers();
  bench.isolated.add('2');
  await clock.advance(2_000);
  expect(METRICS.map(two.metric)).toEqual([0, 0, 1]);
  expect(two.messages('raft.node')).toEqual(['raft.node: 2 elected leader 1 at term 2', 'raft.node: 2 lost leader 1 at term 2']);
});

it("doesn't log a lost leader while it campaigns for its first one", async () => {
  const bench = new Bench();
  bench.isolated.add('1');
  const one = (await bench.startCluster(2))[0]!;
  await bench.clock.advance(2_000);
  expect([one.member.raft.role, one.logged('raft.node')]).toEqual(['pre-candidate', []]);
});

it("logs a joining learner's leader", async () => {
  const { bench } = await oneMember();
  expect((await bench.addLearner('2')).messages('raft.node')).toEqual(['raft.node: 2 elected leader 1 at term 2']);
});

it('notices a completed transfer within half a heartbeat, and gives up on one after the request timeout', async () => {
  const { bench, clock, one, two } = await threeMembers({ flags: ['--heartbeat-interval=200'] });
  await bench.result(one.member.leadership.transferTo('2'));
  expect(clock.monotonicMs()).toBe(10_100);
  bench.isolated.add('3');
  await expect(bench.result(two.member.leadership.transferTo('3'))).rejects.toThrow('leader transfer took too long');
  expect(clock.monotonicMs()).toBe(17_100);
});
