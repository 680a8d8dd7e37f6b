import { expect, it } from 'vitest';
import { filterRulesOf, removeFilterRules } from '../../../../src/node/kube-proxy/filter-rules.ts';
import { fakeCluster } from '../../kubernetes/client/fake-api.ts';

it.each([
  ['iptables', ['KUBE-PROXY-FIREWALL', 'KUBE-FORWARD', 'KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES']],
  ['ipvs', ['KUBE-PROXY-FIREWALL', 'KUBE-FORWARD']],
  ['nftables', []],
] as const)('in %s mode, FORWARD jumps to %j', (mode, targets) => {
  expect(filterRulesOf(mode).flatMap(({ chain, target }) => (chain === 'FORWARD' ? target : []))).toEqual(targets);
});

it("removes only kube-proxy's chains and the jumps to them", async () => {
  const { firewall } = (await fakeCluster('filter')).machine.kernel;
  firewall.ensure([{ chain: 'INPUT', conditions: [], target: 'ACCEPT' }], 'last');
  const before = firewall.table();
  firewall.ensure(filterRulesOf('iptables'), 'first');
  removeFilterRules(firewall);
  expect(firewall.table()).toEqual(before);
});
