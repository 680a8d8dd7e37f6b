import { expect, test } from 'vitest';
import { Cluster, entries, Host, leader, snapshot } from './cluster.ts';

/** Member 1 has the shortest timeout, and leads term 2. */
function running(): Cluster {
  const cluster = new Cluster((id) => ({ hasPreVote: true, checkQuorum: true, random: () => (id - 1) / 3 }));
  cluster.tick(10);
  cluster.delivered.length = 0;
  return cluster;
}

test('a leader ignores a request to campaign', () => {
  const host = leader().tick(3).campaign();
  expect([host.raft.ticksWaited, host.events.at(-1)]).toEqual([3, 'MAJORITY_GRANTED 2']);
});

test('only applied entries can be compacted', () => {
  const host = new Host({ log: [1, 1, 1], commit: 2 });
  expect(() => host.compact(1)).toThrow("Entry 1 can't be compacted before it's applied.");
  expect([1, 2, 1].map((index) => host.apply().compact(index).raft.firstIndex)).toEqual([2, 3, 3]);
  expect(host.receive(2, snapshot(9, 1)).compact(9).raft.firstIndex).toBe(10);
});

test('an idle cluster sends only heartbeats', () => {
  const cluster = running();
  cluster.tick(30);
  expect([...new Set(cluster.delivered.map(({ type }) => type))]).toEqual(['heartbeat', 'heartbeatReply']);
});

test("a follower's proposal and read, and a transfer, need no tick", () => {
  const cluster = running();
  const [first, second, third] = cluster.hosts;
  for (const step of [() => second.propose('a'), () => third.read('r'), () => first.transfer(3)]) {
    step();
    cluster.settle();
  }
  expect(third.raft.takeReads()).toEqual([{ ctx: 'r', index: 2 }]);
  for (const host of cluster.hosts) expect([host.raft.leader, host.applied.map(({ data }) => data)]).toEqual([3, ['', 'a', '']]);
});

test('an isolated leader serves no read, and loses its uncommitted entries without disturbing its successor', () => {
  const cluster = running();
  const [first, second] = cluster.hosts;
  cluster.isolated.add(1);
  first.propose('lost').propose('lost').read('stale');
  cluster.tick(50);
  cluster.isolated.clear();
  cluster.tick();
  expect([first.raft.leader, first.raft.term, first.raft.takeReads()]).toEqual([2, 3, []]);
  for (const host of [first, second]) expect([host.disk.entries, host.applied]).toEqual([entries(0, [2, 3]), entries(0, [2, 3])]);
});

test('a member with a stalled disk is sent an entry once, and again after a crash loses it', () => {
  const cluster = running();
  const [first, second] = cluster.hosts;
  const copies = () =>
    cluster.delivered.filter((message) => message.to === 2 && message.type === 'append' && message.entries.length > 0).length;
  second.isDiskStalled = true;
  first.propose('a');
  cluster.tick(30);
  expect([copies(), first.raft.applied, second.raft.applied]).toEqual([1, 2, 1]);
  second.restart();
  second.isDiskStalled = false;
  cluster.tick();
  expect([copies(), second.raft.applied]).toEqual([2, 2]);
});

test('a returning member with a stalled disk gets one snapshot', () => {
  const cluster = running();
  const [first, second] = cluster.hosts;
  cluster.isolated.add(2);
  first.propose('a');
  cluster.settle();
  first.compact(2).propose('b');
  cluster.tick(30);
  cluster.isolated.clear();
  second.isDiskStalled = true;
  cluster.tick(30);
  second.isDiskStalled = false;
  cluster.settle();
  expect([first.snapshotsTaken, second.raft.applied]).toEqual([1, 3]);
});

test('diverged logs cost a refusal per term, not per entry', () => {
  const cluster = new Cluster((id) => ({ log: (id === 2 ? [1, 2, 4, 6] : [1, 3, 5, 7]).flatMap((term) => Array<number>(20).fill(term)) }));
  const [first, second] = cluster.hosts;
  first.campaign();
  cluster.settle();
  expect(second.disk.entries).toEqual(first.disk.entries);
  expect(cluster.delivered.filter((message) => message.type === 'appendReply' && !message.success)).toHaveLength(3);
});
