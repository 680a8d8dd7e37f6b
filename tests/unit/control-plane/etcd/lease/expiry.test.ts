/** How a leader counts leases that it took over. */
import { expect, it } from 'vitest';
import { LeaseExpiry } from '../../../../../src/control-plane/etcd/lease/expiry.ts';

it('gives leases their TTL and an election timeout when it begins to lead', () => {
  const expiry = new LeaseExpiry();
  expiry.promote([{ id: 'a', ttlSeconds: 5, keys: new Set() }], 0, 1_000);
  expect(expiry.expired(5_999)).toEqual([]);
  expect(expiry.expired(6_000)).toEqual(['a']);
});

it('renews only a lease that has not expired, and forgets the deadlines when it stops leading', () => {
  const [expiry, lease] = [new LeaseExpiry(), { id: 'a', ttlSeconds: 5, keys: new Set<string>() }];
  expiry.promote([lease], 0, 0);
  expect([expiry.renew(lease, 5_000), expiry.renew({ ...lease, id: 'b' }, 0), expiry.renew(lease, 4_999)]).toEqual([false, false, true]);
  expiry.demote();
  expect([expiry.isPrimary, expiry.expired(Infinity)]).toEqual([false, []]);
});

it('reports at most 500 expired leases at once', () => {
  const expiry = new LeaseExpiry();
  const leases = Array.from({ length: 501 }, (_, at) => ({ id: String(at), ttlSeconds: 5, keys: new Set<string>() }));
  expiry.promote(leases, 0, 0);
  expect(expiry.expired(5_000)).toHaveLength(500);
});
