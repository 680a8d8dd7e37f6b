import { describe, expect, it } from 'vitest';
import type { Lease } from '#api';
import { LeaseLock, planLease } from '../../../../src/kubernetes/client/lease-lock.ts';
import { clientCluster } from './client-bench.ts';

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

it('a held Lease is renewed without a read, and another candidate gets it only after its release', async () => {
  const { api, client, process, settled } = await clientCluster('lease lock');
  const lock = (identity: string) =>
    new LeaseLock({
      client,
      clock: process.clock,
      telemetry: process.telemetry,
      name: 'x',
      namespace: 'kube-system',
      identity,
      leaseDurationMs: 15_000,
      requestLimits: { timeoutMs: 5_000, signal: new AbortController().signal },
    });
  const [one, two] = [lock('one'), lock('two')];
  expect([await settled(one.renew()), await settled(two.renew())]).toEqual([true, false]);
  api.requests.length = 0;
  expect(await settled(one.renew())).toBe(true);
  expect(api.requests).toEqual([expect.stringMatching(/^PUT /)]);
  await settled(one.release());
  expect(await settled(two.renew())).toBe(true);
  expect(api.get<Lease>('leases', 'kube-system/x')?.spec).toMatchObject({ holderIdentity: 'two', leaseTransitions: 1 });
});
