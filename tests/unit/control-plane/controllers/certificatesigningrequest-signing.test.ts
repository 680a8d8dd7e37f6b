import { expect, test } from 'vitest';
import type { CertificateSigningRequest } from '#api';
import { createCrypto, seededRandom } from '#host';
import { certificateSigning } from '../../../../src/control-plane/controllers/certificatesigningrequest-signing.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, retriedAfter, run, START_MS, timeAt } from './control-loop-bench.ts';

const crypto = createCrypto(seededRandom('signing'));
const key = crypto.generateKey();
const validity = { notBeforeMs: START_MS, notAfterMs: START_MS + 86_400_000 };
const ca = crypto.issueCertificate({ subject: { commonName: 'ca', organizations: [] }, isCa: true, ...validity }, key.publicKey, key);
const subject = { commonName: 'jane', organizations: ['developers'] };
const request = btoa(crypto.certificateRequestToPem({ subject }, crypto.generateKey()));
const options = {
  files: { '/ca.crt': crypto.certificatesToPem([ca]), '/ca.key': crypto.keyToPem(key) },
  settings: { clusterSigningCertFile: '/ca.crt', clusterSigningKeyFile: '/ca.key', clusterSigningDurationMs: 3_600_000 },
};

const ID = 'certificatesigningrequests jane';
const approved = { type: 'Approved', status: 'True' };
const csr = (spec: object = {}) =>
  objectOf('CertificateSigningRequest', 'jane', {
    spec: { request, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'], ...spec },
    status: { conditions: [approved] },
  });
const unparsable = csr({ request: btoa('text') });

test('issues a certificate that the CA has signed', async () => {
  const bench = await run(certificateSigning, [csr()], options);
  const [certificate] = crypto.certificatesFromPem(atob(bench.get<CertificateSigningRequest>(ID)!.status!.certificate!));
  expect(certificate).toMatchObject({ subject, notAfterMs: START_MS + 3_600_000 });
  expect([crypto.isSignedBy(certificate!, ca), bench.writes]).toEqual([true, ['update certificatesigningrequests/status jane']]);
});

test.each([
  ['invalid usages for this signer: [server auth]', csr({ usages: ['server auth'] })],
  ['unable to parse csr "jane": ', unparsable],
])('marks a CSR Failed with the message %s', async (message, object) => {
  const bench = await run(certificateSigning, [object], options);
  const times = { lastUpdateTime: timeAt(0), lastTransitionTime: timeAt(0) };
  const failed = {
    type: 'Failed',
    status: 'True',
    reason: 'SignerValidationFailure',
    message: expect.stringContaining(message) as unknown,
  };
  expect(bench.get(ID)?.status).toEqual({ conditions: [approved, { ...failed, ...times }] });
});

test.each(['clusterSigningCertFile', 'clusterSigningKeyFile'])('signs nothing without %s', async (setting) => {
  const bench = await run(certificateSigning, [csr()], { ...options, settings: { ...options.settings, [setting]: '' } });
  expect([bench.writes, bench.logs.error]).toEqual([[], []]);
});

test('logs a CA file without a certificate, and stops retrying once the CSR is denied', async () => {
  const bench = await run(certificateSigning, [csr()], { ...options, files: {} });
  await bench.patch(ID, { status: { conditions: [{ type: 'Denied', status: 'True' }] } });
  await bench.clock.advance(100);
  expect(bench.logs.error).toEqual([expect.stringContaining('/ca.crt holds no certificate')]);
});

test.each([
  ['NotFound', DROPPED],
  ['Conflict', retriedAfter(20)],
  ['Forbidden', LOGGED],
] as const)('an update that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'update', certificateSigning, new Bench([unparsable], options))).toBe(expected);
});
