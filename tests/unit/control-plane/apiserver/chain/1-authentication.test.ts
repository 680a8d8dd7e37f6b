import { expect, it } from 'vitest';
import { signToken } from '#client';
import type { Peer } from '#host';
import { authenticate, userOfToken } from '../../../../../src/control-plane/apiserver/chain/1-authentication.ts';
import { make, labWithObjects } from '../lab/objects.ts';

const staticTokens = [
  { token: 'abc', user: 'static', uid: '7', groups: ['readers'] },
  { token: 'def', user: 'grouped', uid: '8', groups: ['system:authenticated'] },
];
const data = { 'token-id': btoa('abcdef'), 'token-secret': btoa('0123456789abcdef'), 'usage-bootstrap-authentication': btoa('true') };
const bootstrap = make(
  'Secret',
  { name: 'bootstrap-token-abcdef', namespace: 'kube-system' },
  { type: 'bootstrap.kubernetes.io/token', data },
);

async function userOf(authorization: string, config = {}, peer?: object) {
  const { core } = await labWithObjects([bootstrap], { config: { staticTokens, ...config } });
  return authenticate(core, [['authorization', authorization]], peer as Peer | undefined, 0);
}

it.each([
  [' bearer  abc', { name: 'static', uid: '7', groups: ['readers', 'system:authenticated'] }],
  ['Bearer def', { name: 'grouped', uid: '8', groups: ['system:authenticated'] }],
  ['Bearer abcdef.0123456789abcdef', { name: 'system:bootstrap:abcdef', groups: ['system:bootstrappers', 'system:authenticated'] }],
  ['Basic abc', { name: 'system:anonymous', groups: ['system:unauthenticated'] }],
])('authenticates the header "%s"', async (header, user) => {
  expect(await userOf(header)).toEqual(user);
});

it.each([
  ['an unknown token', 'Bearer no', {}, undefined],
  ['a bootstrap token if those are disabled', 'Bearer abcdef.0123456789abcdef', { bootstrapTokens: false }, undefined],
  ['an anonymous request if those are disabled', '', { anonymous: false }, undefined],
  ['an expired certificate', '', {}, { certificateProblem: 'expired' }],
])('responds with 401 to %s', async (_, header, config, peer) => {
  await expect(userOf(header, config, peer)).rejects.toMatchObject({ status: { code: 401 } });
});

it("accepts a legacy token only for the server's own audiences", async () => {
  const lab = await labWithObjects([make('ServiceAccount', 'web')], { config: { audiences: ['api'] } });
  const claims = Object.entries({
    namespace: 'default',
    'service-account.name': 'web',
    'service-account.uid': 'uid-web',
    'secret.name': 'key',
  });
  const token = signToken(lab.core.crypto, lab.core.config.signingKey!, {
    iss: 'kubernetes/serviceaccount',
    ...Object.fromEntries(claims.map(([name, value]) => [`kubernetes.io/serviceaccount/${name}`, value])),
  });
  await lab.put(make('Secret', 'key', { data: { token: btoa(token) } }));
  expect(userOfToken(lab.core, token, ['api', 'vault'], 0)).toMatchObject({
    user: { name: 'system:serviceaccount:default:web' },
    audiences: ['api'],
  });
});
