import { describe, expect, it } from 'vitest';
import type { Lease } from '#api';
import { planLease } from '../../../../src/kubernetes/client/lease-lock.ts';

describe('a lease', () => {
  const held = (holderIdentity: string, extra: object = {}) =>
    ({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: 'x' },
      spec: { holderIdentity, leaseDurationSeconds: 15, leaseTransitions: 4, acquireTime: '2025-01-01T00:00:00.000000Z', ...extra },
    }) as unknown as Lease;
  it.each([
    ['nobody ever held is taken', undefined, 0, { holderIdentity: 'me', leaseTransitions: 0 }],
    ['another holds and renewed lately is left alone', held('you'), 14_999, undefined],
    ['another did not renew for its duration is taken over', held('you'), 15_000, { holderIdentity: 'me', leaseTransitions: 5 }],
    ['another gave up is taken at once', held(''), 0, { holderIdentity: 'me', leaseTransitions: 5 }],
    [
      'one holds oneself is renewed, its start kept',
      held('me'),
      99_999,
      { holderIdentity: 'me', leaseTransitions: 4, acquireTime: '2025-01-01T00:00:00.000000Z' },
    ],
  ] as const)('that %s', (_name, lease, ageMs, expected) => {
    const plan = planLease(lease, 'me', 15_000, ageMs, 1000);
    if (expected) expect(plan).toMatchObject(expected);
    else expect(plan).toBeUndefined();
  });
});
