import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { createCrypto, seededRandom, type Certificate } from '#host';
import { userOfCertificate } from '../../../../../src/control-plane/apiserver/authentication/client-certificate.ts';
import { defaultConfig } from '../../../../../src/control-plane/apiserver/config.ts';

const certificate = (commonName: string, issuer = 'kubernetes') =>
  ({
    der: Uint8Array.of(1),
    subject: { commonName, organizations: ['developers'] },
    issuer: { commonName: issuer },
  }) as unknown as Certificate;
const config = {
  ...defaultConfig,
  requestHeaderCas: [certificate('proxy-ca')],
  frontProxy: { ...defaultConfig.frontProxy, userHeaders: ['X-Remote-User'] },
};
const extra = {
  'authentication.kubernetes.io/credential-id': [`X509SHA256=${createHash('sha256').update(Uint8Array.of(1)).digest('hex')}`],
};

it.each([
  ['the subject of an ordinary certificate', certificate('jane'), { name: 'jane', groups: ['developers'], extra }],
  ['the user that the front proxy names', certificate('proxy', 'proxy-ca'), { name: 'bob', groups: [] }],
  ['no user without a common name', certificate(''), undefined],
  ['no user without a certificate', undefined, undefined],
])('returns %s', (_, sent, user) => {
  expect(userOfCertificate(sent, config, [['x-remote-user', 'bob']], createCrypto(seededRandom('client')))).toEqual(user);
});
