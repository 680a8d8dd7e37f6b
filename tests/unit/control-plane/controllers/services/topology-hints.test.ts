import { expect, it } from 'vitest';
import type { Service } from '#api';
import { releaseNamed } from '#releases';
import { planHints } from '../../../../../src/control-plane/controllers/services/topology-hints.ts';

it.each([
  ['1.33', []],
  ['1.34', ['a']],
])('PreferSameZone in %s gives the hints %j', (minor, expected) => {
  const service = { metadata: {}, spec: { trafficDistribution: 'PreferSameZone' } } as Service;
  const { zones } = planHints(service, [{ addresses: ['10.244.0.2'], zone: 'a', conditions: { ready: true } }], [], releaseNamed(minor));
  expect([...zones.values()]).toEqual(expected);
});
