import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

/** The node `one` has a pod of each sort. Every eviction succeeds. */
async function withNode() {
  const shop = await createShopBench();
  const { api, put } = shop;
  api.objects.clear();
  api.objects.set('nodes//one', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'one' }, spec: {} });
  const ownedBy = (kind: string) => [{ apiVersion: 'apps/v1', kind, controller: true }];
  put('pods', 'Pod', { name: 'web', labels: { app: 'web' }, ownerReferences: ownedBy('ReplicaSet') });
  put('pods', 'Pod', { name: 'cache', ownerReferences: ownedBy('ReplicaSet') }, { spec: { volumes: [{ name: 'a', emptyDir: {} }] } });
  put('pods', 'Pod', { name: 'agent', ownerReferences: ownedBy('DaemonSet') });
  put('pods', 'Pod', { name: 'bare' });
  put('pods', 'Pod', { name: 'done' }, { status: { phase: 'Succeeded' } });
  put('pods', 'Pod', { name: 'static', annotations: { 'kubernetes.io/config.mirror': 'a' } });
  const pods = (): string[] => [...api.objects.values()].filter(({ kind }) => kind === 'Pod').map(({ metadata }) => metadata.name);
  for (const name of pods())
    api.answers.set(`POST /api/v1/namespaces/shop/pods/${name}/eviction`, () => {
      api.objects.delete(`pods/shop/${name}`);
      return { status: 201, headers: [], body: '{}' };
    });
  return { ...shop, pods };
}

it.each([
  ['--force --ignore-daemonsets', 'cannot delete Pods with local storage (use --delete-emptydir-data to override): shop/cache\n'],
  ['--force --delete-emptydir-data', 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): shop/agent\n'],
  ['--ignore-daemonsets --delete-emptydir-data', 'cannot delete Pods that declare no controller (use --force to override): shop/bare\n'],
])('drain %s cordons the node, names the pod that is in the way, and evicts none', async (flags, refusal) => {
  const { bench, api, pods } = await withNode();
  expect(await bench.run(`kubectl drain one ${flags}`)).toEqual({
    stdout: 'node/one cordoned\n',
    stderr: expect.stringContaining(refusal),
    code: 1,
  });
  expect(api.objects.get('nodes//one')!['spec']).toEqual({ unschedulable: true });
  expect(pods()).toHaveLength(6);
});

it('drain with all three flags leaves only static pods and those of DaemonSets', async () => {
  const { kubectl, pods } = await withNode();
  expect(await kubectl('drain one --force --ignore-daemonsets --delete-emptydir-data')).toMatch(
    /pod\/cache evicted\n.*node\/one drained\n$/s,
  );
  expect(pods()).toEqual(['agent', 'static']);
});

it.each([
  ['', [{}], []],
  ['--grace-period=0', [{ gracePeriodSeconds: 0 }], []],
  ['--grace-period=5 --disable-eviction', [], [{ gracePeriodSeconds: 5 }]],
])('drain with "%s" evicts with %j and deletes with %j', async (flags, evictions, deletions) => {
  const { kubectl, requests } = await withNode();
  await kubectl(`drain one --pod-selector=app=web ${flags}`);
  expect(requests('POST').map(({ body }) => body.deleteOptions)).toEqual(evictions);
  expect(requests('DELETE').map(({ body }) => body)).toEqual(deletions);
});
