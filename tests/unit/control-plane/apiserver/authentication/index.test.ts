import { beforeEach, describe, expect, it } from 'vitest';
import { must, pods } from '../authorization/fixtures.ts';
import { startLabWithAccount, type Lab } from '../lab/server.ts';

describe('access', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount({ config: { staticTokens: [{ token: 'abc', user: 'static', uid: '7', groups: ['readers'] }] } });
  });

  it('knows static tokens, refuses unknown ones, and takes nobody for anonymous', async () => {
    const who = await lab.ask({
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      as: null,
      headers: { authorization: 'Bearer abc' },
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' },
    });
    expect(who.json.status.userInfo).toEqual({ username: 'static', uid: '7', groups: ['readers', 'system:authenticated'] });
    expect((await lab.ask({ path: pods, as: null, headers: { authorization: 'Bearer no' } })).status).toBe(401);
    expect((await lab.ask({ path: pods, as: null })).json.message).toContain('User "system:anonymous" cannot list');
    expect((await lab.ask({ path: '/readyz', as: null })).status).toBe(200);
  });

  it('signs tokens that authenticate until they expire or their pod is gone', async () => {
    const pod = await must(lab, pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'one' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    });
    const spec = { expirationSeconds: 600, boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name: 'one', uid: pod.metadata.uid } };
    const asked = await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces/default/serviceaccounts/default/token',
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
    });
    expect(asked.status, asked.text).toBe(201);
    const headers = { authorization: `Bearer ${asked.json.status.token}` };
    const refused = await lab.ask({ path: pods, as: null, headers });
    expect(refused.json.message).toContain('User "system:serviceaccount:default:default" cannot list resource "pods"');
    const tampered = { authorization: `${headers.authorization.slice(0, -4)}AAAA` };
    expect((await lab.ask({ path: pods, as: null, headers: tampered })).status).toBe(401);
    await lab.ask({ method: 'DELETE', path: `${pods}/one?gracePeriodSeconds=0` });
    expect((await lab.ask({ path: pods, as: null, headers })).status).toBe(401);
    const unbound = await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces/default/serviceaccounts/default/token',
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { expirationSeconds: 600 } },
    });
    const later = { authorization: `Bearer ${unbound.json.status.token}` };
    expect((await lab.ask({ path: pods, as: null, headers: later })).status).toBe(403);
    await lab.clock.advance(601_000);
    expect((await lab.ask({ path: pods, as: null, headers: later })).status).toBe(401);
  });

  it('takes bootstrap tokens from kube-system until they expire', async () => {
    const data = {
      'token-id': 'abcdef',
      'token-secret': '0123456789abcdef',
      'usage-bootstrap-authentication': 'true',
      expiration: '2026-01-02T04:00:00Z',
      'auth-extra-groups': 'system:bootstrappers:kubeadm:default-node-token',
    };
    await must(lab, '/api/v1/namespaces/kube-system/secrets', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'bootstrap-token-abcdef' },
      type: 'bootstrap.kubernetes.io/token',
      stringData: data,
    });
    const ask = {
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      as: null,
      headers: { authorization: 'Bearer abcdef.0123456789abcdef' },
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' },
    } as const;
    const who = await lab.ask(ask);
    expect(who.json.status.userInfo).toEqual({
      username: 'system:bootstrap:abcdef',
      groups: ['system:bootstrappers', 'system:bootstrappers:kubeadm:default-node-token', 'system:authenticated'],
    });
    await lab.clock.advance(3_600_000);
    expect((await lab.ask(ask)).status).toBe(401);
  });
});
