import { describe, expect, it } from 'vitest';
import type { ConfigMap } from '#api';
import { cluster, namespace } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('gives every namespace its default ServiceAccount and the cluster CA, again when they are deleted', async () => {
    const { simulation, api, manager } = await cluster('accounts');
    manager();
    await simulation.until(
      () => api.get('serviceaccounts', 'default/default') !== undefined && api.get('configmaps', 'default/kube-root-ca.crt') !== undefined,
      10_000,
      'both are there',
    );
    expect(api.get<ConfigMap>('configmaps', 'default/kube-root-ca.crt')?.data).toEqual({ 'ca.crt': 'PEM\n' });
    api.put(namespace('team'));
    await simulation.until(() => api.get('serviceaccounts', 'team/default') !== undefined, 1_000, 'the new namespace has one');
    api.remove('serviceaccounts', 'team/default');
    await simulation.until(() => api.get('serviceaccounts', 'team/default') !== undefined, 1_000, 'it is back');
  });
});
