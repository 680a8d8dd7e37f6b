/** The whole kube-controller-manager program, with controllers that work together. */
import { describe, expect, it } from 'vitest';
import type { ConfigMap, Event, Node, Pod } from '#api';
import { nodeOf, podOf } from '../../kubernetes/client/fake-api.ts';
import { cluster, namespace, ROOT_CA } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('gives every namespace its default ServiceAccount and the cluster CA, again when they are deleted', async () => {
    const { simulation, api, manager } = await cluster('accounts');
    manager();
    await simulation.until(
      () => api.get('serviceaccounts', 'default/default') !== undefined && api.get('configmaps', 'default/kube-root-ca.crt') !== undefined,
      10_000,
      'both are there',
    );
    expect(api.get<ConfigMap>('configmaps', 'default/kube-root-ca.crt')?.data).toEqual({ 'ca.crt': ROOT_CA });
    api.put(namespace('team'));
    await simulation.until(() => api.get('serviceaccounts', 'team/default') !== undefined, 1_000, 'the new namespace has one');
    api.remove('serviceaccounts', 'team/default');
    await simulation.until(() => api.get('serviceaccounts', 'team/default') !== undefined, 1_000, 'it is back');
  });

  it('finds a silent node after 50 s, taints it, unreadies its pods and evicts them when their toleration is over', async () => {
    const { simulation, api, manager } = await cluster('silent');
    api.put(nodeOf('worker-1', { podCIDR: 'x' }));
    api.put(nodeOf('worker-2', { podCIDR: 'y' }));
    const tolerations = ['not-ready', 'unreachable'].map((key) => ({
      key: `node.kubernetes.io/${key}`,
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds: 300,
    }));
    api.put({
      ...podOf('web', { nodeName: 'worker-1', tolerations }),
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
    manager();
    const renew = (node: string): void =>
      void api.put({
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name: node, namespace: 'kube-node-lease' },
        spec: { renewTime: new Date(simulation.nowMs).toISOString() },
      });
    const step = async (seconds: number): Promise<void> => {
      for (let at = 0; at < seconds; at += 10) {
        renew('worker-2');
        await simulation.run(10_000);
      }
    };
    await step(40);
    expect(api.get<Node>('nodes', 'worker-1')?.spec?.taints ?? []).toEqual([]);
    await step(20);
    const silent = api.get<Node>('nodes', 'worker-1')!;
    expect(silent.status?.conditions?.find(({ type }) => type === 'Ready')).toMatchObject({
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
    });
    expect(silent.spec?.taints?.map(({ key, effect }) => `${key}:${effect}`)).toEqual([
      'node.kubernetes.io/unreachable:NoSchedule',
      'node.kubernetes.io/unreachable:NoExecute',
    ]);
    expect(api.get<Pod>('pods', 'default/web')?.status?.conditions?.[0]).toMatchObject({ type: 'Ready', status: 'False' });
    await step(280);
    expect(api.get('pods', 'default/web')).toBeDefined();
    await step(30);
    expect(api.get('pods', 'default/web')).toBeUndefined();
    const texts = api.list<Event>('events').map(({ source, reason, message }) => `${source?.component} ${reason} ${message}`);
    expect(texts).toContain('node-controller RegisteredNode Node worker-1 event: Registered Node worker-1 in Controller');
    expect(texts).toContain('node-controller NodeNotReady Node worker-1 status is now: NodeNotReady');
    expect(texts).toContain('taint-eviction-controller TaintManagerEviction Marking for deletion Pod default/web');
    expect(api.get<Node>('nodes', 'worker-2')?.spec?.taints ?? []).toEqual([]);
  });
});
