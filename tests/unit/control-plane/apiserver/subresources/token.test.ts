import { expect, it } from 'vitest';
import { userOfToken } from '../../../../../src/control-plane/apiserver/chain/1-authentication.ts';
import { admin } from '../lab/server.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';

const NOW = Date.UTC(2026, 0, 2, 3, 4, 5) / 1000;
const objects = [
  make('ServiceAccount', 'robot'),
  make('Secret', 'key'),
  make('Node', 'a'),
  pod({ serviceAccountName: 'robot', nodeName: 'a' }),
  pod({}, { name: 'foreign' }),
];
const reference = (name: string) => ({ name, uid: `uid-${name}` });
const boundTo = (kind: string, name: string, more = {}) => ({ boundObjectRef: { apiVersion: 'v1', kind, name, ...more } });

async function request(spec: object, { metadata = {}, config = {}, account = 'robot', as = admin } = {}) {
  const lab = await labWithObjects(objects, {
    config: { issuers: ['lab'], audiences: ['api'], authorizationModes: ['AlwaysAllow'], ...config },
  });
  const answer = await lab.ask({
    method: 'POST',
    path: `/api/v1/namespaces/default/serviceaccounts/${account}/token`,
    body: { metadata, spec },
    as,
  });
  const payload: string | undefined = answer.json.status.token?.split('.')[1];
  return { ...answer, lab, claims: payload && JSON.parse(Buffer.from(payload, 'base64url').toString()) };
}

it('issues a token that authenticates the account for an hour', async () => {
  const { json, claims, lab } = await request({});
  expect(json).toMatchObject({
    metadata: { name: 'robot', namespace: 'default', uid: 'uid-robot', managedFields: [{ subresource: 'token' }] },
    spec: { audiences: ['api'], expirationSeconds: 3600 },
    status: { expirationTimestamp: '2026-01-02T04:04:05Z' },
  });
  const sub = 'system:serviceaccount:default:robot';
  expect(claims).toEqual({
    aud: ['api'],
    iss: 'lab',
    sub,
    jti: expect.any(String),
    iat: NOW,
    nbf: NOW,
    exp: NOW + 3600,
    'kubernetes.io': { namespace: 'default', serviceaccount: reference('robot') },
  });
  expect(userOfToken(lab.core, json.status.token, ['vault', 'api'], NOW * 1000)).toMatchObject({ user: { name: sub }, audiences: ['api'] });
});

it.each([
  [{ ...boundTo('Secret', 'key', { uid: 'uid-key' }), expirationSeconds: 3607 }, { secret: reference('key') }, 3607],
  [{ ...boundTo('Node', 'a'), expirationSeconds: 2 ** 32 }, { node: reference('a') }, 2 ** 32],
  [{ ...boundTo('Pod', 'web'), expirationSeconds: 600 }, { pod: reference('web'), node: reference('a') }, 600],
  [{ ...boundTo('Pod', 'web'), expirationSeconds: 3607, audiences: ['vault'] }, { pod: reference('web'), node: reference('a') }, 3607],
  [
    { ...boundTo('Pod', 'web'), expirationSeconds: 3607 },
    { pod: reference('web'), node: reference('a'), warnafter: NOW + 3607 },
    365 * 24 * 3600,
  ],
])('sets the bound objects and the lifetime for %j', async (spec, bound, seconds) => {
  const { claims } = await request(spec);
  expect([claims['kubernetes.io'], claims.exp - NOW]).toEqual([
    { namespace: 'default', serviceaccount: reference('robot'), ...bound },
    seconds,
  ]);
});

it.each([
  [{ expirationSeconds: 599 }, {}, 422, 'may not specify a duration less than 10 minutes'],
  [{ expirationSeconds: 2 ** 32 + 1 }, {}, 422, 'may not specify a duration larger than 2^32 seconds'],
  [boundTo('ConfigMap', 'a'), {}, 400, 'cannot bind token to object of type /v1, Kind=ConfigMap'],
  [boundTo('Pod', 'web', { apiVersion: 'apps/v1' }), {}, 400, 'cannot bind token to object of type apps/v1, Kind=Pod'],
  [boundTo('Pod', 'gone'), {}, 404, 'pods "gone" not found'],
  [boundTo('Pod', 'gone'), { account: 'gone' }, 404, 'serviceaccounts "gone" not found'],
  [boundTo('Pod', 'web', { uid: 'old' }), {}, 409, 'the UID in the bound object reference (old) does not match'],
  [boundTo('Pod', 'foreign'), {}, 400, 'to pod running with different serviceaccount name'],
  [{}, { metadata: { name: 'other' } }, 422, 'must match the service account name if specified'],
  [{}, { metadata: { namespace: 'other' } }, 400, 'the namespace of the provided object does not match'],
  [{}, { metadata: { uid: 'old' } }, 409, 'the UID in the token request (old) does not match the UID of the service account (uid-robot)'],
  [{}, { config: { signingKey: undefined } }, 400, 'this server has no key to sign tokens with'],
  [{}, { config: { enabledAdmission: ['AlwaysDeny'] } }, 403, 'admission control is denying all modifications'],
  [{}, { as: { name: 'system:node:a', groups: ['system:nodes'] } }, 403, 'node requested token not bound to a pod'],
])('refuses %j with %j', async (spec, options, code, message) => {
  expect((await request(spec, options)).json).toMatchObject({ code, message: expect.stringContaining(message) });
});
