// @covers src/os/host/crypto/x509.ts
import { expect, it } from 'vitest';
import { createCrypto, seededRandom, type Certificate } from '#host';
import { createVerifyCache, whyUntrusted } from '../../../../../src/os/host/network/handshake.ts';

it('trusts a chain only while one of its intermediate certificates is valid', () => {
  const crypto = createCrypto(seededRandom('chain'));
  const [rootKey, key] = [crypto.generateKey(), crypto.generateKey()];
  const template = (commonName: string, notAfterMs = 9_000) => ({
    subject: { commonName, organizations: [] },
    notBeforeMs: 0,
    notAfterMs,
    isCa: true,
  });
  const root = crypto.issueCertificate(template('root'), rootKey.publicKey, rootKey);
  const expiring = crypto.issueCertificate(template('intermediate', 2_000), key.publicKey, rootKey, root);
  const renewed = crypto.issueCertificate(template('intermediate'), key.publicKey, rootKey, root);
  const leaf = crypto.issueCertificate({ ...template('leaf'), isCa: false }, key.publicKey, key, expiring);
  const problem = (wallMs: number, ...intermediates: Certificate[]) =>
    whyUntrusted([leaf, ...intermediates], [root], 'server auth', wallMs, createVerifyCache(crypto))?.message;
  expect([problem(1_000, expiring), problem(3_000, expiring), problem(3_000, expiring, renewed)]).toEqual([
    undefined,
    'x509: certificate has expired or is not yet valid: current time 1970-01-01T00:00:03Z is after 1970-01-01T00:00:02Z',
    undefined,
  ]);
});
