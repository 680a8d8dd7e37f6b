/** The serving certificate of the kubelet's API. */
import { expect, it } from 'vitest';
import { servingIdentity } from '../../../../../src/node/kubelet/server/certificate.ts';
import { answerRequest, createNodeBench, signRequest } from '../node-bench.ts';

const config = { serverTLSBootstrap: true };

it.each([
  ['by default', {}],
  ['without an API server to request one from', { config, isStandalone: true }],
])('is self-signed for a year and saved %s', async (_, options) => {
  const { context, files, run } = await createNodeBench(options);
  const { chain } = servingIdentity(context).identity!;
  expect(chain).toMatchObject([
    {
      subject: { commonName: 'worker-1@1767603600' },
      dnsNames: ['worker-1'],
      notBeforeMs: Date.UTC(2026, 0, 5, 8),
      notAfterMs: Date.UTC(2027, 0, 5, 9),
    },
  ]);
  await run(5_000);
  expect(servingIdentity(context).identity?.chain[0]?.subject).toEqual(chain[0]!.subject);
  expect(files.stat('/var/lib/kubelet/pki/kubelet.key')?.mode).toBe(0o600);
  files.remove('/var/lib/kubelet/pki/kubelet.key');
  expect(servingIdentity(context).identity?.chain[0]?.subject.commonName).toBe('worker-1@1767603605');
});

it('with serverTLSBootstrap is missing until a request is approved, and is then renewed in time', async () => {
  const bench = await createNodeBench({ config });
  const { context, run, logs, api } = bench;
  const { identityFor } = servingIdentity(context);
  const current = () => [identityFor!('')?.chain[0]?.subject.commonName, api.list('certificatesigningrequests').length];
  await run(100);
  answerRequest(bench, { conditions: [{ type: 'Denied' }] });
  await run(9_000);
  expect(current()).toEqual([undefined, 1]);
  await run(2_000);
  signRequest(bench, 'first', 100_000);
  await run(68_000);
  expect(current()).toEqual(['first', 2]);
  await run(24_000);
  expect(current()).toEqual(['first', 3]);
  expect(logs).toEqual([
    expect.stringMatching(/^error: Certificate request was not signed: .* is denied/),
    'info: http: TLS handshake error: no serving certificate available for the kubelet',
  ]);
});
