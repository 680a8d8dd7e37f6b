/** The partitions and recoveries that need only etcd. */
import { clusterOf, peerUrlOf, type Fault, type Trial } from './trial.ts';

const THREE = [1, 2, 3];
const EXISTING = '--initial-cluster-state=existing';
const REMOVED = /the member has been permanently removed from the cluster/;
const LOCAL_READ = 'get key --consistency=s';
const FILL = `put filler ${'x'.repeat(100_000)}`;
const FILLS_MAX = 100;

async function followerCutOff(trial: Trial, ...flags: string[]): Promise<void> {
  await trial.found(THREE, ...flags);
  const { raftTerm } = await trial.statusOf(1);
  trial.separate(3, 1, 2);
  await trial.settle();
  trial.note('errors of m3', await trial.errorsOf(3));
  trial.note('terms that m3 reports to be ahead', (await trial.statusOf(3)).raftTerm - raftTerm);
  await trial.see('write to the majority', 1, 'put key new');
  trial.heal();
  await trial.untilServing(3);
  await trial.see('read from m3', 3, 'get key');
  trial.note('there was an election', (await trial.statusOf(1)).raftTerm > raftTerm);
}

const linksCut = (id: string, title: string, links: readonly (readonly [from: number, to: number])[]): Fault => ({
  id,
  title,
  async play(trial) {
    await trial.found(THREE);
    for (const [from, to] of links) trial.cut(from, to);
    await trial.settle();
    trial.note('m1 still leads', await trial.isLeader(1));
    for (const host of THREE) trial.note(`errors of m${host}`, await trial.errorsOf(host));
    for (const host of THREE) await trial.see(`write to m${host}`, host, 'put key new');
  },
});

async function minorityReads(trial: Trial): Promise<void> {
  await trial.found(THREE);
  await trial.outputOf(1, 'lease grant 600');
  const watch = trial.start('etcdctl', trial.etcdctlArgs(3, 'watch key'));
  await trial.settle();
  trial.separate(3, 1, 2);
  await trial.settle();
  await trial.see('write to the majority', 1, 'put key new');
  const newWatch = trial.start('etcdctl', trial.etcdctlArgs(3, 'watch key'));
  await trial.see('serializable read', 3, LOCAL_READ);
  await trial.see('linearizable read', 3, 'get key');
  await trial.see('write', 3, 'put key lost');
  await trial.see('lease list', 3, 'lease list');
  trial.note('open watch', watch.result);
  trial.note('new watch', newWatch.result);
}

async function unstartedSecond(trial: Trial): Promise<void> {
  await trial.found([1]);
  const id = await trial.add(2);
  await trial.settle();
  await trial.see('write', 1, 'put key new');
  await trial.see('remove m2', 1, `member remove ${id}`);
  await trial.startMember(1, '--force-new-cluster');
  await trial.untilServing(1);
  await trial.see('read in the new cluster', 1, 'get key');
  await trial.see('members of the new cluster', 1, 'member list');
}

async function unstartedFourth(trial: Trial): Promise<void> {
  await trial.found(THREE);
  await trial.add(4);
  await trial.see('write', 1, 'put key new');
  await trial.see('add another', 1, `member add m5 --peer-urls=${peerUrlOf(5)}`);
  await trial.member(3).stop();
  await trial.settle();
  await trial.see('write without m3', 1, 'put key lost');
}

async function leaderRemoved(trial: Trial): Promise<void> {
  await trial.found(THREE);
  await trial.outputOf(2, `member remove ${await trial.idOf(1)}`);
  await trial.settle();
  trial.note('removed leader', trial.member(1).state(REMOVED));
  await trial.see('write', 2, 'put key new');
  await trial.startMember(1);
  await trial.settle();
  trial.note('start with its data', trial.member(1).state(REMOVED));
  await trial.erase(1);
  await trial.startMember(1, clusterOf(...THREE));
  await trial.settle();
  trial.note('start empty, as a founder', trial.member(1).state(REMOVED));
  await trial.erase(1);
  await trial.startMember(1, clusterOf(...THREE), EXISTING);
  await trial.settle();
  trial.note('join without member add', trial.member(1).state(/member count is unequal/));
}

async function learnerPromoted(trial: Trial): Promise<void> {
  await trial.found(THREE);
  const id = await trial.add(4, '--learner');
  await trial.see('early promotion', 1, `member promote ${id}`);
  await trial.see('second learner', 1, `member add m5 --learner --peer-urls=${peerUrlOf(5)}`);
  await trial.startMember(4, clusterOf(...THREE, 4), EXISTING);
  await trial.settle();
  await trial.see('serializable read from the learner', 4, LOCAL_READ);
  await trial.see('linearizable read from the learner', 4, 'get key --command-timeout=30s');
  await trial.see('read with a short timeout', 4, 'get key --command-timeout=1s');
  await trial.see('write to the learner', 4, 'put key lost');
  await trial.outputOf(1, `member promote ${id}`);
  await trial.untilServing(4);
  await trial.see('write after the promotion', 4, 'put key new');
}

async function forcedCluster(trial: Trial): Promise<void> {
  await trial.found(THREE);
  for (const host of [2, 3]) await trial.member(host).stop();
  await trial.startMember(1, '--force-new-cluster');
  await trial.untilServing(1);
  for (const host of [2, 3]) await trial.startMember(host);
  await trial.settle();
  for (const host of [2, 3]) trial.note(`old m${host}`, trial.member(host).state(REMOVED));
  await trial.add(4);
  await trial.startMember(4, clusterOf(1, 4), EXISTING);
  await trial.untilServing(4);
  await trial.see('write to the new member', 4, 'put key new');
  await trial.startMember(1, '--force-new-cluster');
  await trial.untilServing(1);
  await trial.settle();
  trial.note('m4 after a restart with the forgotten flag', trial.member(4).state(REMOVED));
  await trial.see('members', 1, 'member list');
}

async function noSpace(trial: Trial): Promise<void> {
  await trial.found(THREE, `--quota-backend-bytes=${4 * 2 ** 20}`);
  let result = '[0]';
  // A real member's size follows only its commits to disk, which come every 100 ms.
  for (let fills = 0; fills < FILLS_MAX && result.startsWith('[0]'); fills++) {
    await trial.site.sleep(200);
    result = await trial.etcdctl(1, FILL);
  }
  trial.note('write to the full cluster', result);
  await trial.outputOf(1, `compact ${(await trial.statusOf(1)).header.revision} --physical`);
  await trial.outputOf(1, 'defrag');
  await trial.outputOf(1, 'alarm disarm');
  await trial.see('first write after one defragmentation', 1, FILL);
  await trial.settle();
  const alarms = await trial.outputOf(1, 'alarm list');
  trial.note('the alarm is back', alarms.includes('NOSPACE'));
  trial.note('m1 raised it', alarms.includes(String(BigInt(`0x${await trial.idOf(1)}`))));
  await trial.see('second write', 1, FILL);
  await trial.outputOf(1, 'defrag --cluster');
  await trial.outputOf(1, 'alarm disarm');
  await trial.see('write after all are defragmented', 1, FILL);
  await trial.settle();
  await trial.see('alarms at the end', 1, 'alarm list');
}

async function dataLost(trial: Trial): Promise<void> {
  await trial.found(THREE);
  await trial.erase(3);
  await trial.startMember(3, clusterOf(...THREE));
  await trial.settle();
  trial.note('start as a founder', trial.member(3).state(/member \w+ has already been bootstrapped/));
  await trial.erase(3);
  await trial.startMember(3, clusterOf(...THREE), EXISTING);
  await trial.settle();
  trial.note('join under the old ID', trial.member(3).state(/is out of range \[lastIndex\(0\)\]\. Was the raft log [\w ,]+\?/));
  await trial.erase(3);
  await trial.startMember(3, clusterOf(3));
  await trial.settle();
  trial.note('start alone', trial.member(3).state(/cluster ID mismatch/));
  await trial.see('read from m3', 3, 'get key');
  await trial.see('read from m1', 1, 'get key');
}

export const ETCD_FAULTS: readonly Fault[] = [
  { id: 'follower-cut-off', title: 'Follower cut off, then rejoins', play: (trial) => followerCutOff(trial) },
  { id: 'no-pre-vote', title: 'The same without pre-vote', play: (trial) => followerCutOff(trial, '--pre-vote=false') },
  linksCut('deaf-leader', 'Leader receives nothing from its peers', [
    [2, 1],
    [3, 1],
  ]),
  linksCut('mute-follower', "Follower's packets to its peers are lost", [
    [3, 1],
    [3, 2],
  ]),
  linksCut('one-link', 'Link between the leader and one follower cut', [
    [1, 3],
    [3, 1],
  ]),
  { id: 'minority-reads', title: 'Reads, watches and leases on a cut-off member', play: minorityReads },
  { id: 'unstarted-second', title: 'Second member added, never started', play: unstartedSecond },
  { id: 'unstarted-fourth', title: 'Fourth member added, never started', play: unstartedFourth },
  { id: 'leader-removed', title: 'Leader removed, and three wrong ways back', play: leaderRemoved },
  { id: 'learner', title: 'Learner added and promoted', play: learnerPromoted },
  { id: 'forced-cluster', title: '`--force-new-cluster`, then the old members return', play: forcedCluster },
  { id: 'no-space', title: 'NOSPACE, with one member defragmented and then all', play: noSpace },
  { id: 'data-lost', title: 'Empty data directory, started in three ways', play: dataLost },
];
