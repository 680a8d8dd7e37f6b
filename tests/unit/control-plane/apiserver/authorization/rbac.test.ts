import { beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { must, pods, rbac, student } from './fixtures.ts';

describe('access', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount({ config: { staticTokens: [{ token: 'abc', user: 'static', uid: '7', groups: ['readers'] }] } });
  });

  it('is refused in the words of Kubernetes, and granted at once by a binding', async () => {
    const before = await lab.ask({ path: pods, as: student });
    expect(before.json.message).toBe(
      'pods is forbidden: User "student" cannot list resource "pods" in API group "" in the namespace "default"',
    );
    await must(lab, `${rbac}/namespaces/default/rolebindings`, {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'RoleBinding',
      metadata: { name: 'students' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'students' }],
    });
    expect((await lab.ask({ path: pods, as: student })).status).toBe(200);
    expect((await lab.ask({ path: '/api/v1/namespaces/kube-system/pods', as: student })).status).toBe(403);
    expect((await lab.ask({ path: '/api/v1/namespaces/default/secrets', as: student })).status).toBe(403);
  });

  it('gives the scheduler what it needs and no more', async () => {
    const scheduler = { name: 'system:kube-scheduler', groups: [] };
    await must(lab, pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'one' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    });
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'one' }, target: { kind: 'Node', name: 'worker-1' } };
    expect((await lab.ask({ method: 'POST', path: `${pods}/one/binding`, as: scheduler, body: binding })).status).toBe(201);
    expect((await lab.ask({ path: '/api/v1/secrets', as: scheduler })).status).toBe(403);
    expect((await lab.ask({ method: 'DELETE', path: '/api/v1/nodes/x', as: scheduler })).status).toBe(403);
  });
});
