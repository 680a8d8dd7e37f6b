import { expect, it } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { createAuthority, issue } from '#kubeadm';
import { encodeBase64 } from '#stdlib';
import { grant, student } from '../authorization/fixtures.ts';
import { admin } from '../lab/server.ts';
import { labWithObjects } from '../lab/objects.ts';

const crypto = createCrypto(seededRandom('bridge'));
const nowMs = Date.UTC(2026, 0, 2);
const [cluster, foreign] = [createAuthority(crypto, nowMs, 'kubernetes'), createAuthority(crypto, nowMs, 'other')];
const [trusted, untrusted] = [cluster, foreign].map((ca) =>
  issue(crypto, nowMs, ca, { commonName: 'jane', usages: ['client auth'] }).chain.map(({ der }) => encodeBase64(der)),
);

/** Returns the user that a request acts as, or the error's code, followed by the server's log. */
async function identify(identity: object | string, as = admin, rules: object[] = []): Promise<unknown[]> {
  const config = { clientCas: [cluster.certificate], staticTokens: [{ token: 'abc', user: 'static', uid: '', groups: [] }] };
  const lab = await labWithObjects(grant(...rules), {
    config: { ...config, authorizationModes: as === admin ? ['AlwaysAllow'] : ['RBAC'] },
  });
  const headers = { 'x-bridge-identity': typeof identity === 'string' ? identity : encodeURIComponent(JSON.stringify(identity)) };
  const { json } = await lab.ask({ method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', headers, body: {}, as });
  return [json.code ?? json.status.userInfo.username, ...lab.logs];
}
const logged = expect.stringMatching(/^error "Unable to authenticate the request" err=".+"$/);

it.each([
  ['a user', { user: { name: 'bob', groups: [] } }, ['bob']],
  ['a trusted certificate', { chain: trusted, authorization: 'Bearer abc' }, ['jane']],
  ['an untrusted certificate', { chain: untrusted }, [401, logged]],
  ['a malformed certificate', { chain: ['AAAA'] }, [401, logged]],
  ['an untrusted certificate and a token', { chain: untrusted, authorization: 'Bearer abc' }, ['static', logged]],
  ['no client', {}, [admin.name]],
  ['invalid JSON', '{', [400]],
])('handles a bridge identity with %s', async (_, identity, expected) => {
  expect(await identify(identity)).toEqual(expected);
});

it.each([
  ['*', admin.name],
  ['impersonate', 403],
])('needs full access to name a client: the verb %s gives %s', async (verb, expected) => {
  expect(await identify({ user: admin }, student, [{ verbs: [verb], apiGroups: ['*'], resources: ['*'] }])).toEqual([expected]);
});
