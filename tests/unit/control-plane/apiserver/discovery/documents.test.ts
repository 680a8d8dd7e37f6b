import { expect, it } from 'vitest';
import { kindOf, kindsOfDefinition } from '#api';
import {
  aggregatedDiscovery,
  apiResourceList,
  byVersion,
  servedGroups,
} from '../../../../../src/control-plane/apiserver/discovery/documents.ts';
import { definitionOf } from '../apiextensions/fixtures.ts';

const custom = (group: string) => kindsOfDefinition(definitionOf('cats', {}, group), 'hash');
const served = [
  ...custom('b.io'),
  ...custom('a.io'),
  kindOf('batch/v1', 'Job')!,
  kindOf('apps/v1', 'Deployment')!,
  kindOf('apps/v1', 'ControllerRevision')!,
  kindOf('v1', 'Secret')!,
];

it('sorts versions by stability, then by number, then by name', () => {
  const sorted = ['v10', 'v2', 'v1', 'v3beta1', 'v1beta2', 'v1beta1', 'v4alpha1', 'foo1', 'foo10'];
  expect(sorted.toReversed().sort(byVersion)).toEqual(sorted);
  expect(sorted.toSorted(byVersion)).toEqual(sorted);
});

it('lists the built-in groups by priority, and then the others by name', () => {
  expect(servedGroups(served).map(({ name }) => name)).toEqual(['apps', 'batch', 'a.io', 'b.io']);
});

it("lists a version's resources by name, with their subresources", () => {
  const { verbs, storageVersionHash } = served[3]!;
  const subresource = { singularName: '', namespaced: true, verbs: ['get', 'patch', 'update'] };
  expect(apiResourceList(served, 'apps', 'v1')).toEqual({
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion: 'apps/v1',
    resources: [
      {
        name: 'controllerrevisions',
        singularName: 'controllerrevision',
        namespaced: true,
        kind: 'ControllerRevision',
        verbs,
        storageVersionHash: expect.any(String),
      },
      {
        name: 'deployments',
        singularName: 'deployment',
        namespaced: true,
        kind: 'Deployment',
        verbs,
        shortNames: ['deploy'],
        categories: ['all'],
        storageVersionHash,
      },
      { ...subresource, name: 'deployments/scale', group: 'autoscaling', version: 'v1', kind: 'Scale' },
      { ...subresource, name: 'deployments/status', kind: 'Deployment' },
    ],
  });
  expect([apiResourceList(served, 'apps', 'v2'), apiResourceList(served, '', 'v1')]).toEqual([
    undefined,
    { kind: 'APIResourceList', groupVersion: 'v1', resources: [expect.anything()] },
  ]);
});

it('has all groups in the aggregated form', () => {
  const groupOf = (name: string, ...resources: object[]) => ({
    metadata: { name },
    versions: [{ version: 'v1', freshness: 'Current', resources }],
  });
  const subresources = [
    { subresource: 'scale', responseKind: { group: 'autoscaling', version: 'v1', kind: 'Scale' } },
    { subresource: 'status', responseKind: { group: '', kind: 'Deployment' } },
  ];
  expect(aggregatedDiscovery(served, false).items.slice(0, 3)).toMatchObject([
    groupOf('apps', { resource: 'controllerrevisions' }, { shortNames: ['deploy'], categories: ['all'], subresources }),
    groupOf('batch', { resource: 'jobs', scope: 'Namespaced' }),
    groupOf('a.io', { responseKind: { group: 'a.io', version: 'v1', kind: 'Cat' } }),
  ]);
});
