import { expect, it } from 'vitest';
import { createSharedLeases } from '../../../../../src/control-plane/apiserver/store/shared-leases.ts';
import { createManualClock } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';

it('shares a lease of at least ten minutes for one minute, and makes it that much longer', async () => {
  const clock = createManualClock();
  let count = 0;
  const leaseFor = createSharedLeases({ ...createMemoryEtcd(clock), grantLease: async (ttl) => `${++count}: ${ttl}s` }, clock);
  expect(await Promise.all([0, 599, 599, 600, 600].map(leaseFor))).toEqual([undefined, '1: 599s', '2: 599s', '3: 660s', '3: 660s']);
  await clock.advance(60_000);
  expect(await leaseFor(600)).toBe('4: 660s');
});

it("doesn't share a failed grant", async () => {
  const clock = createManualClock();
  const etcd = createMemoryEtcd(clock);
  const leaseFor = createSharedLeases(etcd, clock);
  etcd.isDown = true;
  await expect(leaseFor(600)).rejects.toThrow('timed out');
  etcd.isDown = false;
  expect(await leaseFor(600)).toBe('1');
});
