import { expect, it } from 'vitest';
import { ETCD } from '../../../current-release.ts';
import { track } from './fakes.ts';
import { memberOf, oneMember, threeMembers, type BenchMember } from './member-bench.ts';

const IDS = { 'cluster-id': 'c1', 'local-member-id': '1' };
const WITH_3_6 = { version: '1.34' };
const gaugesOf = ({ metric }: BenchMember) => ['3.5', '3.6'].map((minor) => metric(`cluster_version{cluster_version="${minor}"}`));

it("logs a new cluster's version once", async () => {
  const { bench, one } = await oneMember();
  await bench.addLearner('2');
  expect([one.logged('set initial cluster version'), one.logged('updated')]).toEqual([[{ ...IDS, 'cluster-version': ETCD.minor }], []]);
});

it.each(['upgraded', 'removed'])('raises the version when the last old member is %s', async (fate) => {
  const { bench, clock, one, two, three } = await threeMembers({ version: '1.33' });
  const upgraded = await bench.restart(two, WITH_3_6);
  await bench.result(upgraded.published);
  await bench.result((await bench.restart(one, WITH_3_6)).published);
  expect([gaugesOf(upgraded), upgraded.logged('set initial')]).toEqual([[1, NaN], []]);
  if (fate === 'upgraded') await bench.result((await bench.restart(three, WITH_3_6)).published);
  else await bench.result(upgraded.member.requests.proposeChange('remove', memberOf('3')));
  await clock.advance(100);
  expect([gaugesOf(upgraded), upgraded.logged('updated cluster version')]).toMatchObject([[0, 1], [{ from: '3.5', to: '3.6' }]]);
});

it("stops a member that is older than its snapshot's cluster version", async () => {
  const { bench, clock, one } = await oneMember();
  await bench.result(one.member.loop.snapshotNow());
  const old = await bench.restart(one, { version: '1.33' });
  const ended = track(old.member.ended);
  await clock.advance(0);
  expect([ended.outcome, old.logged('invalid downgrade')]).toEqual([
    1,
    [{ 'current-server-version': '3.5.21', 'determined-cluster-version': ETCD.minor }],
  ]);
});

it("doesn't go back from 3.7 to 3.6", async () => {
  const { bench, clock, one } = await oneMember();
  const upgraded = await bench.restart(one, { version: '1.37' });
  await bench.result(upgraded.published);
  await bench.result(upgraded.member.loop.snapshotNow());
  const old = await bench.restart(upgraded, { version: '1.36' });
  await clock.advance(0);
  expect(old.logged('invalid downgrade')).toEqual([{ 'current-server-version': '3.6.8', 'determined-cluster-version': '3.7' }]);
});
