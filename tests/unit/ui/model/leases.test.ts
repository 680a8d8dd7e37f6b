import { describe, expect, test } from 'vitest';
import { electionLease, foreignLeases, nodeLease, type LeaseObject } from '../../../../src/ui/model/leases.ts';
import { leaseSentence } from '../../../../src/ui/model/reasons.ts';
import type { Span } from '../../../../src/ui/model/trace/followed-request.ts';

describe('leases', () => {
  const at = Date.UTC(2026, 0, 5, 10, 0, 20);
  const lease = (namespace: string, name: string, holderIdentity: string, seconds: number, renewTime?: string): [string, LeaseObject] => [
    `${namespace}/${name}`,
    { metadata: { namespace, name }, spec: { holderIdentity, leaseDurationSeconds: seconds, renewTime } },
  ];
  const leases = new Map([
    lease('kube-system', 'kube-scheduler', 'control-plane-2_4f', 15, '2026-01-05T10:00:16.500000Z'),
    lease('kube-system', 'kube-controller-manager', '', 15),
    lease('kube-node-lease', 'worker-1', 'worker-1', 40, '2026-01-05T09:59:00.000000Z'),
  ]);

  test('count down from their renewal by the lab clock, for the machine of the holder', () => {
    expect(electionLease(leases, 'kube-scheduler', at)).toMatchObject({ machine: 'control-plane-2', ageMs: 3_500, leftMs: 11_500 });
    expect(electionLease(leases, 'kube-controller-manager', at)).toBeUndefined();
    expect(electionLease(leases, 'kubelet', at)).toBeUndefined();
  });

  test('run out and say so', () => {
    const run = nodeLease(leases, 'worker-1', at);
    expect(run && leaseSentence(run)).toBe('renewed 80 s ago, expired');
    const held = electionLease(leases, 'kube-scheduler', at);
    expect(held && leaseSentence(held)).toBe('renewed 3 s ago, expires in 12 s');
  });
});

const NOW_MS = 1_000_000;

test.each([
  ['control-plane_1', 1, undefined, []],
  ['operator-abc_1', 1, undefined, ['operator-abc']],
  ['operator-abc_1', 20, undefined, []],
  ['laptop_1', 500, 1, ['laptop']],
  ['laptop_1', -500, 20, []],
])('the Lease of %s, renewed %d s ago by its clock and %s s ago over the bridge, lists %j', (holderIdentity, age, bridgeAge, holders) => {
  const lease = {
    metadata: { name: 'kube-scheduler', namespace: 'kube-system', uid: 'u' },
    spec: { holderIdentity, leaseDurationSeconds: 15, renewTime: new Date(NOW_MS - age * 1_000).toISOString() },
  };
  const attributes: Span['attributes'] = { 'k8s.object.uid': 'u' };
  const renewals = bridgeAge ? [{ wallMs: NOW_MS - bridgeAge * 1_000, attributes } as Span] : [];
  expect(foreignLeases([lease], new Map([['control-plane', {}]]), renewals, NOW_MS).map(({ holder }) => holder)).toEqual(holders);
});
