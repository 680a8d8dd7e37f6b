/** Requesting, saving, reloading and rotating the kubelet's certificates. */
import { describe, expect, it } from 'vitest';
import { parseKubeconfig } from '#client';
import type { Identity } from '#host';
import {
  bootstrapCertificate,
  expiryOf,
  followCertificate,
  requestCertificate,
  rotateCertificate,
  saveCertificate,
  untilRenewal,
} from '../../../../src/node/kubelet/client-certificate.ts';
import type { Loose } from './api-server.ts';
import { answerRequest, certificatePem, createNodeBench, CURRENT_PEM, kubeconfigFor, signRequest, type NodeBench } from './node-bench.ts';

const CSRS = 'certificatesigningrequests';
const DENIED = { conditions: [{ type: 'Denied', reason: 'No', message: 'not you' }] };
const nameOf = ({ chain }: Identity): string => chain[0]!.subject.commonName;

function install(bench: NodeBench, name: string, lifeMs: number, kind?: string): void {
  const key = bench.process.crypto.generateKey();
  saveCertificate(bench.process, certificatePem(bench, name, key, lifeMs), key, kind);
}

describe('a request', () => {
  async function request(address?: string) {
    const bench = await createNodeBench();
    const { process, client } = bench;
    const result = requestCertificate(process, client, 'worker-1', process.crypto.generateKey(), address).catch(
      (error: Error) => error.message,
    );
    await bench.run(100);
    return { ...bench, result };
  }

  it.each([
    [undefined, 'kubernetes.io/kube-apiserver-client-kubelet', 'client auth', { dnsNames: [], ipAddresses: [] }],
    ['10.0.0.20', 'kubernetes.io/kubelet-serving', 'server auth', { dnsNames: ['worker-1'], ipAddresses: ['10.0.0.20'] }],
  ])('with the address %s goes to %s', async (address, signerName, usage, names) => {
    const bench = await request(address);
    const { spec } = bench.api.list(CSRS)[0] as Loose;
    expect(spec).toMatchObject({ signerName, usages: ['digital signature', usage] });
    expect(bench.process.crypto.certificateRequestFromPem(atob(spec.request))).toMatchObject(names);
    bench.api.put(CSRS, { apiVersion: 'v1', kind: 'Other', metadata: { name: 'other' }, status: DENIED });
    bench.api.put(CSRS, { ...bench.api.list(CSRS)[0]!, status: { conditions: [{ type: 'Approved' }], certificate: btoa('PEM') } });
    expect(await bench.settle(bench.result)).toBe('PEM');
  });

  it.each<[string, (bench: NodeBench) => void]>([
    ['csr-0 is denied, reason: No, message: not you', (bench) => answerRequest(bench, DENIED)],
    ['csr-0 failed, reason: , message: ', (bench) => answerRequest(bench, { conditions: [{ type: 'Failed' }] })],
    ['csr-0 is gone', ({ api }) => api.remove(CSRS, 'csr-0')],
    ['timed out waiting for the condition', (bench) => answerRequest(bench, { conditions: [{ type: 'Approved' }] })],
  ])('ends with "%s", and stops watching', async (message, answer) => {
    const bench = await request();
    answer(bench);
    expect(await bench.settle(bench.result)).toContain(message);
    const count = bench.requests().length;
    await bench.run(1_200_000);
    expect(bench.requests()).toHaveLength(count);
  });
});

it('bootstrapping retries after a denial, and then writes a private kubeconfig', async () => {
  const bench = await createNodeBench({ settings: { kubeconfigPath: '/kubelet.conf', bootstrapKubeconfigPath: '/bootstrap.conf' } });
  const { process, context, files, api, run, logs } = bench;
  files.write('/bootstrap.conf', kubeconfigFor({ token: 'abc' }));
  const done = bootstrapCertificate(process, context.settings, 'test');
  await run(100);
  answerRequest(bench, DENIED);
  await run(9_000);
  expect(api.list(CSRS)).toHaveLength(1);
  await run(2_000);
  const pem = signRequest(bench, 'first', 60_000);
  await bench.settle(done);
  expect(files.readText(CURRENT_PEM)).toContain(pem);
  expect([files.stat(CURRENT_PEM)?.mode, files.stat('/kubelet.conf')?.mode]).toEqual([0o600, 0o600]);
  expect(parseKubeconfig(files.readText('/kubelet.conf'), '')).toMatchObject({
    clusters: [{ cluster: { server: 'http://127.0.0.1:8080' } }],
    users: [{ user: { 'client-certificate': CURRENT_PEM, 'client-key': CURRENT_PEM } }],
  });
  expect(logs).toEqual([
    'info: Kubeconfig does not exist, using bootstrap kubeconfig',
    expect.stringMatching(/^error: Failed while requesting a signed certificate from the control plane: .* is denied/),
  ]);
});

it.each([
  [4_999, '/kubelet.conf', '/bootstrap.conf', undefined],
  [5_001, '/kubelet.conf', '/bootstrap.conf', '2026-01-05 09:00:05 +0000 UTC'],
  [5_001, '/kubelet.conf', '', undefined],
  [5_001, '/missing.conf', '/bootstrap.conf', undefined],
])(
  'after %i ms, with %j and %j, a certificate for 5 s counts as expired since %s',
  async (ms, kubeconfigPath, bootstrapKubeconfigPath, expiry) => {
    const bench = await createNodeBench({ settings: { kubeconfigPath, bootstrapKubeconfigPath } });
    install(bench, 'old', 5_000);
    bench.write('/kubelet.conf', kubeconfigFor({ 'client-certificate': CURRENT_PEM, 'client-key': CURRENT_PEM }));
    await bench.run(ms);
    expect(expiryOf(bench.process, bench.context.settings)).toBe(expiry);
  },
);

it('reloads the certificate when the file behind the current link changes', async () => {
  const bench = await createNodeBench();
  const { files, run, logs } = bench;
  const names: string[] = [];
  install(bench, 'first', 1_000);
  await run(1_000);
  followCertificate(bench.process, (identity) => void names.push(nameOf(identity)));
  install(bench, 'server', 1_000, 'server');
  await run(1_000);
  const path = files.readLink(CURRENT_PEM);
  for (const change of [
    () => files.write(path, files.readText(CURRENT_PEM.replace('client', 'server'))),
    () => files.write(path, 'x'),
    () => files.remove(path),
    () => files.remove(CURRENT_PEM),
  ]) {
    change();
    await run(100);
  }
  expect([names, logs]).toEqual([['server'], [expect.stringContaining('error: Failed to reload the client certificate: ')]]);
});

it.each([
  [0, 70],
  [0.5, 80],
  [1, 90],
])('with a jitter of %d, renewal is due after %i of 100 days', async (jitter, days) => {
  const DAY_MS = 86_400_000;
  const notBeforeMs = 5 * DAY_MS;
  let nowMs = notBeforeMs;
  const clock = { wallMs: () => nowMs, sleep: async (ms: number) => void (nowMs += ms) };
  await untilRenewal(clock as Loose, { notBeforeMs, notAfterMs: notBeforeMs + 100 * DAY_MS } as Loose, jitter);
  expect((nowMs - notBeforeMs) / DAY_MS).toBe(days);
});

describe('rotation', () => {
  function rotate(bench: NodeBench, commonName?: string) {
    const names: string[] = [];
    const client = { ...bench.client, config: { identity: { chain: [{ subject: { commonName } }] } } } as Loose;
    void rotateCertificate(bench.process, client, 'worker-1', (identity) => void names.push(nameOf(identity)));
    return names;
  }

  it('waits until renewal is due, retries after a denial, and installs the new certificate', async () => {
    const bench = await createNodeBench();
    const { api, run, logs, files } = bench;
    install(bench, 'first', 10_000);
    const names = rotate(bench);
    await run(6_900);
    expect(api.list(CSRS)).toHaveLength(0);
    await run(2_200);
    answerRequest(bench, DENIED);
    await run(9_000);
    expect(api.list(CSRS)).toHaveLength(1);
    await run(2_000);
    const pem = signRequest(bench, 'second', 100_000);
    await run(60_000);
    expect([names, files.readText(CURRENT_PEM), api.list(CSRS).length]).toEqual([['second'], expect.stringContaining(pem), 2]);
    expect(logs.map((line) => line.split(' ', 3).join(' '))).toEqual([
      'info: Rotating certificates',
      'error: Failed while',
      'info: Rotating certificates',
      'info: Certificate rotation',
    ]);
  });

  it.each([
    ['system:node:worker-1', 1],
    ['kubernetes-admin', 0],
  ])('with an embedded certificate for %s makes %i requests at once', async (commonName, count) => {
    const bench = await createNodeBench();
    rotate(bench, commonName);
    await bench.run(100);
    expect(bench.api.list(CSRS)).toHaveLength(count);
  });
});
