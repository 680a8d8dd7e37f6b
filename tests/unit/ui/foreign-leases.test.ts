import { expect, test } from 'vitest';
import { foreignLeases } from '../../../src/ui/model/leases.ts';
import type { Span } from '../../../src/ui/model/trace/followed-request.ts';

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
