import { describe, expect, it } from 'vitest';
import { cluster } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('deletes what a deleted owner leaves, in the foreground the dependents first, and cuts orphans loose', async () => {
    const { simulation, api, manager } = await cluster('garbage');
    const owner = (name: string, finalizers: string[] = []) =>
      api.put({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default', finalizers } });
    const dependent = (name: string, of: ReturnType<typeof owner>) =>
      api.put({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: {
          name,
          namespace: 'default',
          ownerReferences: [
            { apiVersion: 'v1', kind: 'ConfigMap', name: of.metadata.name, uid: of.metadata.uid, blockOwnerDeletion: true },
          ],
        },
      });
    dependent('background', owner('one'));
    const two = owner('two', ['foregroundDeletion']);
    dependent('foreground', two);
    const three = owner('three', ['orphan']);
    dependent('orphan', three);
    manager();
    await simulation.run(10_000);
    expect(api.list('secrets').length).toBe(3);
    api.remove('configmaps', 'default/one');
    await simulation.until(() => api.get('secrets', 'default/background') === undefined, 5_000, 'the dependent is gone');
    const now = '2026-01-01T00:00:00Z';
    api.put({ ...api.get('configmaps', 'default/two')!, metadata: { ...two.metadata, deletionTimestamp: now } });
    await simulation.until(() => api.get('configmaps', 'default/two') === undefined, 5_000, 'the owner is gone');
    expect(api.get('secrets', 'default/foreground')).toBeUndefined();
    api.put({ ...api.get('configmaps', 'default/three')!, metadata: { ...three.metadata, deletionTimestamp: now } });
    await simulation.until(() => api.get('configmaps', 'default/three') === undefined, 5_000, 'the owner is gone');
    expect(api.get('secrets', 'default/orphan')?.metadata.ownerReferences).toBeUndefined();
  });

  it('deletes what belongs to an owner that came and went without being seen', async () => {
    const { simulation, api, manager } = await cluster('unseen');
    const owner = api.put({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'short', namespace: 'default' } });
    const reference = { apiVersion: 'v1', kind: 'ConfigMap', name: 'short', uid: owner.metadata.uid };
    api.put({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'left', namespace: 'default', ownerReferences: [reference] } });
    const nothing = { apiVersion: 'v1', kind: 'ConfigMapList', metadata: { resourceVersion: '1' }, items: [] };
    api.intercept = ({ path }) => {
      if (!path.startsWith('/api/v1/configmaps')) return undefined;
      return path.includes('watch=') ? { status: 500, headers: [], body: '' } : { status: 200, headers: [], body: JSON.stringify(nothing) };
    };
    manager();
    await simulation.run(10_000);
    expect(api.get('secrets', 'default/left')).toBeDefined();
    api.remove('configmaps', 'default/short');
    await simulation.until(() => api.get('secrets', 'default/left') === undefined, 5_000, 'the dependent is gone');
  });
});
