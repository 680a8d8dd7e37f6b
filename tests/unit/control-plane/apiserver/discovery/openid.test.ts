import { webcrypto } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';

describe('answers', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLabWithAccount();
  });
  afterAll(() => lab.server.stop());

  it('give the keys by which anybody can check a token', async () => {
    const { json: request } = await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces/default/serviceaccounts/default/token',
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { audiences: ['me'] } },
    });
    const token: string = request.status.token;
    const account = { name: 'system:serviceaccount:default:default', groups: ['system:serviceaccounts'] };
    const configuration = await lab.ask({ path: '/.well-known/openid-configuration', as: account });
    const { json: keys } = await lab.ask({ path: new URL(configuration.json.jwks_uri).pathname, as: account });
    expect((await lab.ask({ path: '/openid/v1/jwks', as: null })).status).toBe(403);
    const [head = '', claims = '', signature = ''] = token.split('.');
    const read = (part: string): Record<string, string> => JSON.parse(Buffer.from(part, 'base64url').toString()) as Record<string, string>;
    expect(read(claims)['iss']).toBe(configuration.json.issuer);
    const jwk = keys.keys.find(({ kid }: { kid: string }) => kid === read(head)['kid']) as webcrypto.JsonWebKey;
    const key = await webcrypto.subtle.importKey('jwk', jwk, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify']);
    const verify = (text: string): Promise<boolean> =>
      webcrypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, key, Buffer.from(signature, 'base64url'), Buffer.from(text));
    expect([await verify(`${head}.${claims}`), await verify(`${head}.${claims}x`)]).toEqual([true, false]);
  });
});
