import { beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { must, pods } from './fixtures.ts';

const kubelet = { name: 'system:node:worker-1', groups: ['system:nodes'] };

describe('access', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount({ config: { staticTokens: [{ token: 'abc', user: 'static', uid: '7', groups: ['readers'] }] } });
  });

  it('lets a kubelet see its own pods, what they name, its own node, and nothing else', async () => {
    const node = (name: string) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name } });
    await must(lab, '/api/v1/nodes', node('worker-2'));
    const created = await lab.ask({ method: 'POST', path: '/api/v1/nodes', as: kubelet, body: node('worker-1') });
    expect(created.json.spec.taints).toEqual([{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }]);
    expect((await lab.ask({ path: '/api/v1/nodes/worker-2', as: kubelet })).json.message).toBe(
      'nodes "worker-2" is forbidden: User "system:node:worker-1" cannot get resource "nodes" in API group "" at the cluster scope: node \'worker-1\' cannot read \'worker-2\', only its own Node object',
    );
    const taint = await lab.ask({
      method: 'PATCH',
      path: '/api/v1/nodes/worker-1',
      as: kubelet,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { taints: null } },
    });
    expect(taint.json.message).toBe('nodes "worker-1" is forbidden: node "worker-1" is not allowed to modify taints');
    const own = `${pods}?fieldSelector=spec.nodeName%3Dworker-1`;
    expect((await lab.ask({ path: own, as: kubelet })).status).toBe(200);
    expect((await lab.ask({ path: pods, as: kubelet })).status).toBe(403);
    await must(lab, '/api/v1/namespaces/default/secrets', { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' } });
    const secret = { path: '/api/v1/namespaces/default/secrets/key', as: kubelet };
    expect((await lab.ask(secret)).json.message).toContain("no relationship found between node 'worker-1' and this object");
    await must(lab, pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { nodeName: 'worker-1', volumes: [{ name: 'v', secret: { secretName: 'key' } }], containers: [{ name: 'c', image: 'x' }] },
    });
    expect((await lab.ask(secret)).status).toBe(200);
    const plain = await lab.ask({
      method: 'POST',
      path: pods,
      as: kubelet,
      body: {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'mine' },
        spec: { nodeName: 'worker-1', containers: [{ name: 'c', image: 'x' }] },
      },
    });
    expect(plain.json.message).toContain('node "worker-1" can only create mirror pods');
  });
});
