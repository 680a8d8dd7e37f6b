import { expect, it } from 'vitest';
import { Lessor } from '../../../../../src/control-plane/etcd/lease/lessor.ts';

it('moves keys between leases, and returns the sorted keys of a revoked one', () => {
  const lessor = new Lessor();
  for (const id of ['b2', 'a1']) lessor.grant(id, 60);
  for (const key of 'dcba') lessor.attach(key, 'a1');
  lessor.attach('c', 'b2');
  lessor.attach('d', '0');
  lessor.attach('d', 'a1');
  expect([lessor.list().map(({ id }) => id), lessor.revoke('a1'), lessor.size]).toEqual([['a1', 'b2'], ['a', 'b', 'd'], 1]);
  lessor.grant('a1', 60);
  lessor.attach('a', 'a1');
  expect([lessor.revoke('a1'), lessor.revoke('b2')]).toEqual([['a'], ['c']]);
});

it('refuses the ID 0, an overlong TTL and the revocation of an unknown lease', () => {
  const lessor = new Lessor();
  expect(() => lessor.grant('0', 60)).toThrow('requested lease not found');
  expect(() => lessor.grant('a1', 9_000_000_001)).toThrow('too large lease TTL');
  expect(() => lessor.revoke('a1')).toThrow('requested lease not found');
});
