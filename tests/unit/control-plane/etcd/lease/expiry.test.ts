/** How a leader counts leases that it took over. */
import { expect, it } from 'vitest';
import { LeaseExpiry } from '../../../../../src/control-plane/etcd/lease/expiry.ts';

it('gives leases their TTL and an election timeout when it begins to lead', () => {
  const expiry = new LeaseExpiry();
  expiry.promote([{ id: 'a', ttlSeconds: 5, keys: new Set() }], 0, 1_000);
  expect(expiry.expired(5_999)).toEqual([]);
  expect(expiry.expired(6_000)).toEqual(['a']);
});
