import { expect, it } from 'vitest';
import { LinearizableReads } from '../../../../src/control-plane/etcd/linearizable-reads.ts';
import { settle } from '../apiserver/lab/manual-clock.ts';
import { track, type Tracked } from './fakes.ts';

function setUp() {
  const [requests, problems, readers]: [string[], string[], Tracked[]] = [[], [], []];
  const reads = new LinearizableReads(
    'm',
    2_000,
    (ctx) => requests.push(ctx),
    (problem, round) => problems.push(`${problem} ${round}`),
  );
  function read(): void {
    readers.push(track(reads.wait().then(() => 'done')));
    reads.begin(0);
  }
  return { reads, requests, problems, read, outcomes: () => settle().then(() => readers.map(({ outcome }) => outcome)) };
}

it('releases a read once its confirmed index is applied, and starts the next round for later reads', async () => {
  const { reads, requests, read, outcomes } = setUp();
  read();
  expect(reads.isIdle).toBe(false);
  read();
  reads.confirm([{ ctx: 'other/1', index: 1 }], 4, 0);
  expect(requests).toEqual(['m/1']);
  reads.confirm([{ ctx: 'm/1', index: 5 }], 4, 0);
  expect([requests, await outcomes()]).toEqual([
    ['m/1', 'm/2'],
    ['pending', 'pending'],
  ]);
  reads.confirm([{ ctx: 'm/2', index: 6 }], 5, 0);
  expect([reads.isIdle, await outcomes()]).toEqual([true, ['done', 'pending']]);
});

it('resends its request every 500 ms until the timeout', async () => {
  const { reads, requests, problems, read, outcomes } = setUp();
  read();
  const counts = [499, 500, 999, 1_000, 2_000].map((nowMs) => {
    reads.expire(nowMs);
    return requests.length;
  });
  expect(counts).toEqual([1, 2, 2, 3, 3]);
  expect([problems, await outcomes(), reads.isIdle]).toEqual([
    ['retry 1', 'retry 1', 'timeout 1'],
    ['etcdserver: request timed out'],
    true,
  ]);
});

it('fails only the current round when the leader changes, and resends the next one on request', async () => {
  const { reads, requests, problems, read, outcomes } = setUp();
  reads.leaderChanged(0);
  reads.retry();
  read();
  read();
  reads.leaderChanged(0);
  reads.retry();
  expect([requests, problems, await outcomes()]).toEqual([
    ['m/1', 'm/2', 'm/2'],
    ['leaderChanged 1'],
    ['etcdserver: leader changed', 'pending'],
  ]);
});

it('fails confirmed, current and waiting reads when it stops', async () => {
  const { reads, read, outcomes } = setUp();
  read();
  reads.confirm([{ ctx: 'm/1', index: 5 }], 4, 0);
  read();
  read();
  reads.stop();
  expect([await outcomes(), reads.isIdle]).toEqual([Array(3).fill('etcdserver: server stopped'), true]);
});
