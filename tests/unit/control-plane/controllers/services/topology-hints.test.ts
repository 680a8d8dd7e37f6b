import { expect, it } from 'vitest';
import type { Node, Service } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { isTopologyAware, planHints, topologyOf } from '../../../../../src/control-plane/controllers/services/topology-hints.ts';
import { webService, zoneNode } from './backends.ts';

it.each([
  ['1.33', []],
  ['1.34', ['a']],
])('PreferSameZone in %s gives the hints %j', (minor, expected) => {
  const service = { metadata: {}, spec: { trafficDistribution: 'PreferSameZone' } } as Service;
  const { zones } = planHints(service, [{ addresses: ['10.244.0.2'], zone: 'a', conditions: { ready: true } }], [], releaseNamed(minor));
  expect([...zones.values()]).toEqual(expected);
});

const MODE = 'service.kubernetes.io/topology-mode';
const [a, b] = [zoneNode('a'), zoneNode('b')];
const labeled = (labels: Record<string, string>): Node => ({ ...b, metadata: { name: 'b', labels } });

/** Each letter of `zones` is a ready endpoint in that zone. Returns the hinted zones in the same form, or why there are none. */
function autoHints(zones: string, nodes: Node[]): string {
  const endpoints = [...zones].map((zone, at) => ({
    addresses: [`10.0.0.${at}`],
    conditions: { ready: true },
    ...(zone !== '-' && { zone: `zone-${zone}` }),
  }));
  const hints = planHints(webService({}, { annotations: { [MODE]: 'Auto' } }), endpoints, nodes, releaseNamed(CURRENT));
  return hints.whyNone ?? [...hints.zones.values()].join('').replaceAll('zone-', '');
}

const NO_INFORMATION = 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';

it.each([
  ['ab', [a, b], 'ab'],
  ['aaaa', [a, b], 'bbaa'],
  ['aaaabbb', [a, b], 'aaaabbb'],
  ['aabb', [a, zoneNode('b', '6')], 'babb'],
  ['aaaaaa', [a, b, zoneNode('c')], 'bcbcaa'],
  ['a', [a, b], 'Insufficient number of endpoints (1 endpoints, 2 zones)'],
  ['aab', [a, b], 'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (3 endpoints, 2 zones)'],
  ['a-', [a, b], 'One or more endpoints do not have a zone specified'],
  ['ab', [a, zoneNode('b', '0')], NO_INFORMATION],
  ['ab', [a, labeled({})], NO_INFORMATION],
  ['ab', [a, zoneNode('b', '2', 'False')], 'Nodes only ready in one zone'],
  ['ab', [a, labeled({ 'node-role.kubernetes.io/control-plane': '' })], 'Nodes only ready in one zone'],
  ['ab', [a, labeled({ 'node-role.kubernetes.io/master': '' })], 'Nodes only ready in one zone'],
])('Auto mode distributes the endpoints %s by the CPUs of the zones (%#)', (zones, nodes, expected) => {
  expect(autoHints(zones, nodes)).toBe(expected);
});

it.each([
  [{ [MODE]: 'auto' }, true],
  [{ [MODE]: 'Disabled' }, false],
  [{ [MODE]: 'Auto', 'service.kubernetes.io/topology-aware-hints': 'disabled' }, false],
])('the annotations %j enable Auto mode: %s', (annotations, expected) => {
  expect(isTopologyAware(webService({}, { annotations }))).toBe(expected);
});

it('the topology of a node changes with its zone, CPUs and readiness', () => {
  expect(new Set([a, b, zoneNode('a', '4'), zoneNode('a', '2', 'False')].map(topologyOf)).size).toBe(4);
});
