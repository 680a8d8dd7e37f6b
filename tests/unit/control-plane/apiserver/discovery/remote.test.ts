import { expect, it } from 'vitest';
import { remoteDiscovery, remoteGroup } from '../../../../../src/control-plane/apiserver/discovery/remote.ts';

const pods = { name: 'pods', kind: 'PodMetrics', namespaced: true, verbs: ['get'], shortNames: ['pm'], categories: ['all'] };
const remote = [
  { group: 'b.io', version: 'v1beta1' },
  { group: 'b.io', version: 'v1', resources: [pods, { ...pods, name: 'pods/status' }] },
  { group: 'a.io', version: 'v1' },
];

it('prefers the stable version of a group', () => {
  expect([remoteGroup(remote, 'b.io'), remoteGroup(remote, 'c.io')]).toMatchObject([
    { kind: 'APIGroup', preferredVersion: { groupVersion: 'b.io/v1' } },
    undefined,
  ]);
});

it("marks a version as stale if its server doesn't respond", () => {
  const resource = {
    resource: 'pods',
    responseKind: { group: 'b.io', version: 'v1', kind: 'PodMetrics' },
    scope: 'Namespaced',
    singularResource: '',
    verbs: ['get'],
    shortNames: ['pm'],
    categories: ['all'],
  };
  const stale = { resources: [], freshness: 'Stale' };
  expect(remoteDiscovery(remote)).toEqual([
    { metadata: { name: 'a.io' }, versions: [{ version: 'v1', ...stale }] },
    {
      metadata: { name: 'b.io' },
      versions: [
        { version: 'v1', resources: [resource], freshness: 'Current' },
        { version: 'v1beta1', ...stale },
      ],
    },
  ]);
});
