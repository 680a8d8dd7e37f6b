import { expect, it } from 'vitest';
import { startHost } from './host-bench.ts';

const CLIENT = '/default.etcd/fixtures/client';
const HTTPS = '--listen-client-urls=https://127.0.0.1:2379';
const endpoints = ['https://127.0.0.1:2379'];

it('creates self-signed certificates with --auto-tls, and keeps them for the next start', async () => {
  const host = await startHost();
  const line = `${HTTPS} --auto-tls --peer-auto-tls --self-signed-cert-validity=2`;
  const first = await host.etcd(line);
  const pem = host.files.readText(`${CLIENT}/cert.pem`);
  const rootCas = host.process.crypto.certificatesFromPem(pem);
  expect(rootCas).toMatchObject([{ ipAddresses: ['127.0.0.1'], notAfterMs: rootCas[0]!.notBeforeMs + 2 * 365 * 86_400_000 }]);
  first.child.kill('KILL');
  const second = await host.etcd(line);
  expect([host.files.readText(`${CLIENT}/cert.pem`), second.logged('ignoring')]).toEqual([pem, []]);
  expect(second.logged('serving client traffic securely')).toMatchObject([{ address: '127.0.0.1:2379' }]);
  expect(await host.settle(host.client({ endpoints, insecureSkipVerify: true }).range({ key: 'a' }))).toMatchObject({ count: 0 });
});

it('prefers given certificates to --auto-tls, and requires one from clients with --client-cert-auth', async () => {
  const host = await startHost();
  (await host.etcd(`${HTTPS} --auto-tls`)).child.kill('KILL');
  const [cert, key] = [`${CLIENT}/cert.pem`, `${CLIENT}/key.pem`];
  const etcd = await host.etcd(`${HTTPS} --auto-tls --cert-file=${cert} --key-file=${key} --trusted-ca-file=${cert} --client-cert-auth`);
  expect(etcd.logged('ignoring client auto TLS since certs given')).toHaveLength(1);
  const anonymous = host.client({ endpoints, insecureSkipVerify: true, timeoutMs: 100 });
  await expect(host.settle(anonymous.range({ key: 'a' }))).rejects.toThrow('certificate required');
});
