import { beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';

describe('access', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount({ config: { staticTokens: [{ token: 'abc', user: 'static', uid: '7', groups: ['readers'] }] } });
  });

  it('answers what a user may do', async () => {
    const review = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      spec: {
        user: 'system:kube-scheduler',
        resourceAttributes: { verb: 'create', resource: 'pods', subresource: 'binding', namespace: 'default' },
      },
    };
    const response = await lab.ask({ method: 'POST', path: '/apis/authorization.k8s.io/v1/subjectaccessreviews', body: review });
    expect(response.json.status).toEqual({
      allowed: true,
      reason:
        'RBAC: allowed by ClusterRoleBinding "system:kube-scheduler" of ClusterRole "system:kube-scheduler" to User "system:kube-scheduler"',
    });
  });
});
