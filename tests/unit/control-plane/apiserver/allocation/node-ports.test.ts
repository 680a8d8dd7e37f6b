import { expect, it } from 'vitest';
import { seededRandom } from '#host';
import { createNodePorts } from '../../../../../src/control-plane/apiserver/allocation/node-ports.ts';
import { createManualClock } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';

function setUp() {
  const etcd = createMemoryEtcd(createManualClock());
  return { etcd, ports: createNodePorts(etcd, seededRandom('ports'), [101, 110]) };
}

it('includes both ends of its range', () => {
  expect([100, 101, 110, 111].map(setUp().ports.inRange)).toEqual([false, true, true, false]);
});

it('gives each port to only one of many concurrent callers, until it is released', async () => {
  const { ports } = setUp();
  const taken = await Promise.all(Array.from({ length: 11 }, () => ports.takeAny()));
  expect(taken.sort()).toEqual([101, 102, 103, 104, 105, 106, 107, 108, 109, 110, undefined]);
  await ports.release([102, 110]);
  expect([await ports.take(101), await ports.take(102), await ports.take(102), await ports.takeAny()]).toEqual([false, true, false, 110]);
});

it('knows the used ports in a dry run, and writes nothing', async () => {
  const { etcd, ports } = setUp();
  await ports.take(101);
  const dry = await ports.dryRun();
  expect([dry.inRange(5), await dry.take(101), await dry.take(102), await dry.take(102)]).toEqual([true, false, true, false]);
  expect(await Promise.all(Array.from({ length: 9 }, () => dry.takeAny()))).toEqual([103, 104, 105, 106, 107, 108, 109, 110, undefined]);
  await ports.take(101);
  await ports.release([]);
  expect(etcd.revision).toBe(2);
});
