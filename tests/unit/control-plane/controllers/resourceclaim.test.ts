import { expect, test } from 'vitest';
import { releaseNamed } from '#releases';
import { resourceClaimController as controller } from '../../../../src/control-plane/controllers/resourceclaim.ts';
import { objectOf, run } from './control-loop-bench.ts';

const NAME = 'resource.kubernetes.io/pod-claim-name';
const spec = { devices: { requests: [{ name: 'gpu' }] } };
const template = objectOf('ResourceClaimTemplate', 'gpu', { spec: { metadata: { labels: { a: 'b' }, annotations: { c: 'd' } }, spec } });
const pod = (names: string[], metadata: object = {}) => {
  const resourceClaims = [...names.map((name) => ({ name, resourceClaimTemplateName: 'gpu' })), { name: 'shared', resourceClaimName: 'x' }];
  return objectOf('Pod', 'web', { spec: { resourceClaims } }, metadata);
};
const owner = { apiVersion: 'v1', kind: 'Pod', name: 'web', uid: 'web', controller: true };

test('creates one claim from each template, and records it in the status of the pod', async () => {
  const bench = await run(controller, [template, pod(['a', 'b'])]);
  expect(bench.list('resourceclaims')).toMatchObject(
    ['a', 'b'].map((name) => ({
      metadata: { generateName: `web-${name}-`, labels: { a: 'b' }, annotations: { c: 'd', [NAME]: name } },
      spec,
    })),
  );
  const [a, b] = bench.names('resourceclaims');
  const statuses = bench.get('pods default/web')?.status?.['resourceClaimStatuses'] as object[];
  expect(new Set(statuses)).toEqual(
    new Set([
      { name: 'a', resourceClaimName: a },
      { name: 'b', resourceClaimName: b },
    ]),
  );
  expect(bench.writes).toHaveLength(4);
});

test.each([
  ['1.34', { ...owner, blockOwnerDeletion: true }],
  ['1.35', owner],
])('in %s, the claim has the owner %j', async (minor, expected) => {
  const bench = await run(controller, [template, pod(['a'])], { settings: { release: releaseNamed(minor) } });
  expect(bench.list('resourceclaims')[0]?.metadata.ownerReferences).toEqual([expected]);
});

test('reuses the claim that an earlier pass created for this pod', async () => {
  const claim = (name: string, uid: string) =>
    objectOf('ResourceClaim', name, {}, { annotations: { [NAME]: 'a' }, ownerReferences: [{ ...owner, uid }] });
  const bench = await run(controller, [template, pod(['a']), claim('other', 'old'), claim('own', 'web')]);
  expect(bench.get('pods default/web')?.status).toEqual({ resourceClaimStatuses: [{ name: 'a', resourceClaimName: 'own' }] });
});

test('reports a missing template, and continues as soon as it exists', async () => {
  const bench = await run(controller, [pod(['a'])]);
  await bench.put(template);
  expect(bench.events).toEqual([
    'Warning FailedResourceClaimCreation web: PodResourceClaim a: resource claim template "gpu": resourceclaimtemplate.resource.k8s.io "gpu" not found',
  ]);
  expect(bench.names('resourceclaims')).toHaveLength(1);
});

test('stops retrying for a deleted pod', async () => {
  const bench = await run(controller, [pod(['a'])]);
  await bench.remove('pods default/web');
  await bench.clock.advance(100);
  expect(bench.logs.error).toHaveLength(1);
});

test('creates no claim for a terminating pod', async () => {
  expect((await run(controller, [template, pod(['a'], { deletionTimestamp: 'now' })])).writes).toEqual([]);
});
