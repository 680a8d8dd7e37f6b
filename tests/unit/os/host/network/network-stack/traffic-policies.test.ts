import { expect, test } from 'vitest';
import type { Isolation } from '#host';
import { createTimerHeap } from '../../../../../../src/os/host/machine/timers.ts';
import { createPodLinks } from '../../../../../../src/os/host/network/network-stack/pod-links.ts';
import { createTrafficRules } from '../../../../../../src/os/host/network/network-stack/traffic-policies.ts';
import { HOST, POD, REMOTE_POD, SECOND_POD, twoPods } from './fixtures.ts';

const ingress: Isolation = {
  names: ['default/web'],
  allowed: [{ block: { cidr: '10.244.0.0/16', except: [`${SECOND_POD}/32`] }, ports: [{ protocol: 'TCP', from: 80, to: 81 }] }],
};

function isolatePod() {
  const namespaces = twoPods();
  const spans: unknown[] = [];
  const links = createPodLinks(namespaces, () => undefined);
  const traffic = createTrafficRules(namespaces, createTimerHeap(), (_, attributes) => void spans.push(attributes), links);
  traffic.set({ pods: new Map([[POD, { ingress }]]) });
  return { traffic, spans };
}

test.each([
  ['an allowed peer reaches an allowed port', 'ingress', POD, REMOTE_POD, 81, true],
  ['another port is closed', 'ingress', POD, REMOTE_POD, 82, false],
  ['an excepted peer is denied', 'ingress', POD, SECOND_POD, 80, false],
  ["the pod's own node reaches every port", 'ingress', POD, HOST, 82, true],
  ['a direction without a policy is open', 'egress', POD, REMOTE_POD, 82, true],
  ["a pod that the policies don't list yet is blocked", 'egress', SECOND_POD, REMOTE_POD, 80, false],
] as const)('%s', (_, direction, local, remote, port, isAllowed) => {
  expect(isolatePod().traffic.allows(direction, local, remote, port, 'TCP')).toBe(isAllowed);
});

test('a datagram enters an isolated pod only as a reply, and repeated refusals give one span', () => {
  const { traffic, spans } = isolatePod();
  const passes = (direction: 'ingress' | 'egress') =>
    traffic.allowsDatagram(direction, { address: POD, port: 80 }, { address: REMOTE_POD, port: 53 });
  expect([passes('ingress'), passes('ingress'), passes('egress'), passes('ingress')]).toEqual([false, false, true, true]);
  expect(spans).toMatchObject([{ 'client.address': REMOTE_POD, 'server.address': POD, 'policy.names': 'default/web' }]);
});

test('a dropped attempt is repeated after each change until it passes', () => {
  const { traffic } = isolatePod();
  const results: boolean[] = [];
  traffic.repeat(() => {
    results.push(traffic.allows('ingress', POD, SECOND_POD, 80, 'TCP'));
    return results.at(-1)!;
  });
  for (const policies of [traffic.policies(), undefined, undefined]) traffic.set(policies);
  expect(results).toEqual([false, true]);
});
