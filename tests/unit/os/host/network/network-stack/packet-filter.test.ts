import { expect, test } from 'vitest';
import type { FilterRule } from '#host';
import { createPacketFilter } from '../../../../../../src/os/host/network/network-stack/packet-filter.ts';
import { createPodLinks } from '../../../../../../src/os/host/network/network-stack/pod-links.ts';
import { HOST, NEIGHBOR, POD, twoPods } from './fixtures.ts';

const flowOf = (address: string) => ({ local: { address, port: 80 }, remote: { address: NEIGHBOR, port: 40_000 } });

function filterWith(...rules: FilterRule[]) {
  const namespaces = twoPods();
  const links = createPodLinks(namespaces, () => undefined);
  const filter = createPacketFilter(namespaces, links, { interfaceName: 'eth0', bridgeName: 'cni0' }, () => undefined);
  filter.set({ ...filter.table(), rules });
  return filter;
}

test.each([
  ['INPUT', ['drop', 'accept']],
  ['OUTPUT', ['drop', 'accept']],
  ['FORWARD', ['accept', 'drop']],
])('a DROP in %s gives connections to the host and to a pod the verdicts %j', (chain, verdicts) => {
  const filter = filterWith({ chain, conditions: [], target: 'DROP' });
  expect([HOST, POD].map((address) => filter.opening(flowOf(address), 'in'))).toEqual(verdicts);
});

test('a rule for new connections lets open ones and replies to datagrams pass', () => {
  const filter = filterWith({ chain: 'INPUT', conditions: [['ctstate', 'NEW']], target: 'DROP' });
  const flow = flowOf(HOST);
  expect([filter.opening(flow, 'in'), filter.segment(flow, 'in', 'data'), filter.passes(flow)]).toEqual(['drop', 'accept', true]);
  expect((['in', 'out', 'in'] as const).map((direction) => filter.datagram(flow, direction, 'data'))).toEqual(['drop', 'accept', 'accept']);
});

test("an ensured rule is added once with its chain, and doesn't activate the filter", () => {
  const filter = filterWith();
  const rule = { chain: 'FORWARD', conditions: [], target: 'KUBE-FORWARD' };
  for (const place of ['first', 'last'] as const) filter.ensure([rule], place);
  expect([filter.table().rules, filter.table().chains.at(-1), filter.isActive()]).toMatchObject([[rule], { name: 'KUBE-FORWARD' }, false]);
});

test.each([
  ['INPUT', '8472', [8472], ['drop', 'drop', 'accept']],
  ['OUTPUT', '8472', [8472], ['drop', 'accept', 'drop']],
  ['INPUT', '8473', [8472], ['accept', 'accept', 'accept']],
  ['INPUT', '6784', [6784, 6783], ['accept', 'accept', 'accept']],
])('a REJECT in %s for UDP port %s gives a tunnel on %j the verdicts %j', (chain, port, ports, verdicts) => {
  const filter = filterWith(
    { chain, conditions: [['ctstate', 'ESTABLISHED']], target: 'ACCEPT' },
    {
      chain,
      conditions: [
        ['p', 'udp'],
        ['dport', port],
      ],
      target: 'REJECT',
    },
  );
  const flow = { ...flowOf(POD), tunnelRoute: { cidr: '10.244.9.0/24', via: NEIGHBOR, tunnel: { protocol: 'udp', ports } } };
  expect([filter.opening(flow, 'in'), filter.segment(flow, 'in', 'data'), filter.datagram(flow, 'out', 'data')]).toEqual(verdicts);
  expect(filter.opening(flowOf(POD), 'in')).toBe('accept');
});
