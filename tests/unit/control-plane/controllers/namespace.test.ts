import { describe, expect, it } from 'vitest';
import type { Namespace, Pod } from '#api';
import { readKubeconfig, resources, restClient } from '#client';
import { podOf } from '../../kubernetes/client/fake-api.ts';
import { cluster, namespace } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('empties a deleted namespace, tells what is left and then finalizes it', async () => {
    const { simulation, api, manager, start } = await cluster('namespace');
    api.put(namespace('team'));
    api.put({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'team' } });
    api.put(podOf('held', {}, { namespace: 'team', finalizers: ['example.com/hold'] }));
    manager();
    await simulation.until(() => api.get('serviceaccounts', 'team/default') !== undefined, 10_000, 'it runs');
    start(async (process) => {
      const client = restClient({
        network: process.network,
        clock: process.clock,
        config: readKubeconfig(process, '/kubeconfig'),
        userAgent: 'test',
      });
      await client.delete(resources.namespaces, 'team');
      return 0;
    }, 'deleter');
    const conditionOf = (type: string) =>
      api.get<Namespace>('namespaces', 'team')?.status?.conditions?.find((condition) => condition.type === type);
    await simulation.until(() => conditionOf('NamespaceFinalizersRemaining')?.status === 'True', 10_000, 'the conditions tell');
    expect(conditionOf('NamespaceContentRemaining')?.message).toBe('Some resources are remaining: pods. has 1 resource instances');
    expect(conditionOf('NamespaceFinalizersRemaining')?.message).toBe(
      'Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances',
    );
    api.put({ ...api.get<Pod>('pods', 'team/held')!, metadata: { ...api.get<Pod>('pods', 'team/held')!.metadata, finalizers: [] } });
    await simulation.until(() => api.get('namespaces', 'team') === undefined, 30_000, 'the namespace is gone');
    expect(api.get('configmaps', 'team/a')).toBeUndefined();
  });
});
