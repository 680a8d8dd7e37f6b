import { describe, expect, it } from 'vitest';
import { grant, student } from '../authorization/fixtures.ts';
import { labWithObjects } from '../lab/objects.ts';

const staticTokens = [
  { token: 'abc', user: 'static', uid: '7', groups: ['readers'] },
  { token: 'def', user: 'grouped', uid: '', groups: ['system:authenticated'] },
];
const objects = grant(
  { verbs: ['get', 'create'], apiGroups: ['*'], resources: ['pods', 'selfsubjectaccessreviews', 'selfsubjectreviews'] },
  { verbs: ['get'], nonResourceURLs: ['/logs'] },
);
const allowed = { allowed: true, reason: 'RBAC: allowed by ClusterRoleBinding "granted" of ClusterRole "granted" to User "student"' };
const resourceAttributes = { verb: 'get', resource: 'pods' };

async function review(path: string, spec: object | undefined, request = {}) {
  const lab = await labWithObjects(objects, { config: { staticTokens, audiences: ['api'] } });
  return (await lab.ask({ method: 'POST', path: `/apis/${path}`, body: { spec }, ...request })).json;
}

it.each([
  ['subjectaccessreviews', { user: 'student', resourceAttributes }, {}, allowed],
  ['subjectaccessreviews', { user: 'bob', resourceAttributes }, {}, { allowed: false }],
  ['subjectaccessreviews', { user: 'student', nonResourceAttributes: { verb: 'get', path: '/logs' } }, {}, allowed],
  ['subjectaccessreviews', { groups: ['system:masters'], resourceAttributes }, {}, { allowed: true }],
  ['selfsubjectaccessreviews', { resourceAttributes }, { as: student }, allowed],
  [
    'namespaces/default/localsubjectaccessreviews',
    { user: 'student', resourceAttributes: { ...resourceAttributes, namespace: 'default' } },
    {},
    allowed,
  ],
])('answers %s with %j', async (path, spec, request, status) => {
  expect((await review(`authorization.k8s.io/v1/${path}`, spec, request)).status).toEqual(status);
});

it('validates an access review', async () => {
  expect((await review('authorization.k8s.io/v1/subjectaccessreviews', {})).code).toBe(422);
});

it('tells users who they are', async () => {
  expect(await review('authentication.k8s.io/v1/selfsubjectreviews', undefined, { as: student })).toEqual({
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'SelfSubjectReview',
    metadata: { creationTimestamp: '2026-01-02T03:04:05Z' },
    status: {
      userInfo: {
        username: 'student',
        groups: ['students', 'system:authenticated'],
        extra: { 'authentication.kubernetes.io/credential-id': [expect.any(String)] },
      },
    },
  });
});

describe('a TokenReview', () => {
  const path = 'authentication.k8s.io/v1/tokenreviews';
  const headers = { 'x-bridge-identity': JSON.stringify({ reviewed: { token: 'bridged', user: { name: 'bob', groups: [] } } }) };
  const accepted = (user: object) => ({ authenticated: true, user, audiences: ['api'] });
  const refused = { user: {}, error: 'invalid bearer token' };

  it.each([
    [{ token: 'abc' }, accepted({ username: 'static', uid: '7', groups: ['readers', 'system:authenticated'] })],
    [{ token: 'def' }, accepted({ username: 'grouped', groups: ['system:authenticated'] })],
    [{ token: 'bridged', audiences: ['vault', 'api'] }, accepted({ username: 'bob', groups: ['system:authenticated'] })],
    [{ token: 'bridged', audiences: ['vault'] }, refused],
    [{ token: 'unknown' }, refused],
  ])('checks %j', async (spec, status) => {
    expect((await review(path, spec, { headers })).status).toEqual(status);
  });

  it('needs a token', async () => {
    expect(await review(path, {})).toMatchObject({ code: 400, message: 'token is required for TokenReview in authentication' });
  });

  it('has managed fields', async () => {
    expect((await review(path, { token: 'abc' })).metadata).toEqual({
      managedFields: [expect.objectContaining({ fieldsV1: { 'f:spec': { 'f:token': {} } } })],
    });
  });
});
