import { describe, expect, it } from 'vitest';
import { Bench, oneMember, threeMembers } from './member-bench.ts';

describe('a starting member', () => {
  it('leads at once if it is alone, and publishes its name and client URLs', async () => {
    const { clock, one } = await oneMember({ flags: ['--advertise-client-urls=http://10.0.0.1:2379'] });
    expect([clock.monotonicMs(), one.member.isLeader, one.member.hasStarted]).toEqual([10_000, true, true]);
    expect(one.member.state.membership.list()).toMatchObject([{ name: 'etcd-1', clientUrls: ['http://10.0.0.1:2379'] }]);
    expect(one.logged('published local member')).toEqual([{ 'local-member-id': '1', 'cluster-id': 'c1' }]);
  });

  it.each([
    ['two active peers', [], [2, 3], 8],
    ['one active peer', [], [2], 0],
    ['--initial-election-tick-advance=false', ['--initial-election-tick-advance=false'], [2, 3], 0],
  ])('with %s advances its election timer accordingly', async (_name, flags, active, ticks) => {
    const bench = new Bench();
    const { member } = (await bench.startCluster(3, { flags: [...flags, '--heartbeat-interval=200', '--election-timeout=2000'] }))[0]!;
    await bench.clock.advance(50);
    for (const id of active) member.transport.markActive(id);
    await bench.clock.advance(100);
    expect(member.raft.ticksWaited).toBe(ticks);
  });

  it('gives up advancing its election timer after five seconds without peers', async () => {
    const bench = new Bench();
    const { member } = (await bench.startCluster(3, { flags: ['--heartbeat-interval=4000', '--election-timeout=40000'] }))[0]!;
    await bench.clock.advance(5_000);
    for (const id of [2, 3]) member.transport.markActive(id);
    await bench.clock.advance(100);
    expect(member.raft.ticksWaited).toBe(1);
  });

  it('retries publishing until it has a quorum', async () => {
    const bench = new Bench();
    bench.isolated.add('1');
    const one = (await bench.startCluster(2, { flags: ['--heartbeat-interval=200'] }))[0]!;
    await bench.clock.advance(7_000);
    expect([one.member.hasStarted, one.logged('failed to publish')]).toEqual([false, [{ error: 'context deadline exceeded' }]]);
    bench.isolated.clear();
    await bench.result(one.published);
    expect(one.member.hasStarted).toBe(true);
  });

  it('is a learner from the start if it was added as one, and again after a restart from a snapshot', async () => {
    const { bench } = await oneMember();
    const learner = await bench.addLearner('2');
    await bench.result(learner.member.loop.snapshotNow());
    const restarted = await bench.restart(learner);
    expect(restarted.member.isLearner).toBe(true);
    await bench.clock.advance(100);
    for (const { states } of [learner, restarted])
      expect(states.filter((state) => /follower|learner/.test(String(state)))).toEqual(['serving.learner']);
  });
});

describe("a member that resumes from the lab's snapshot", () => {
  it('applies its last committed entries and serves without a quorum', async () => {
    const { bench, clock, one, two } = await threeMembers();
    await one.put('a');
    await clock.advance(100);
    const saved = two.checkpoint();
    expect(saved).toEqual({ commit: { index: 8, term: 2 }, member: { isPublished: true, wasLeader: false } });
    bench.isolated.add('2');
    const resumed = await bench.restart(two, { saved });
    expect([resumed.member.hasStarted, resumed.member.state.store.revision, resumed.sent]).toEqual([true, 2, []]);
  });

  it('ignores a saved commit index whose entry has another term on disk', async () => {
    const { bench, one, two } = await threeMembers();
    await one.put('a');
    bench.isolated.add('2');
    const resumed = await bench.restart(two, { saved: { commit: { index: 8, term: 1 } } });
    expect([resumed.member.hasStarted, resumed.member.state.store.revision]).toEqual([false, 1]);
  });

  it('campaigns every 10 ms if it was the leader, until it has won', async () => {
    const { bench, clock, one, two, three } = await threeMembers();
    bench.isolated.add('1');
    for (const follower of [two, three]) await bench.restart(follower, { saved: follower.checkpoint() });
    const resumed = await bench.restart(one, { saved: one.checkpoint() });
    await clock.advance(25);
    expect(resumed.sent.map(({ type }) => type)).toEqual(Array(6).fill('preVote'));
    bench.isolated.clear();
    await clock.advance(50);
    expect([resumed.member.isLeader, resumed.member.raft.term]).toEqual([true, 3]);
  });

  it('stops counting as the leader after an election timeout', async () => {
    const { bench, clock, one } = await threeMembers();
    bench.isolated.add('1');
    const resumed = await bench.restart(one, { saved: one.checkpoint(), flags: ['--heartbeat-interval=100', '--election-timeout=500'] });
    expect(resumed.checkpoint()['member']).toEqual({ isPublished: true, wasLeader: true });
    await clock.advance(520);
    expect(resumed.checkpoint()['member']).toEqual({ isPublished: true, wasLeader: false });
    resumed.sent.length = 0;
    await clock.advance(100);
    expect(resumed.sent).toEqual([]);
  });
});
