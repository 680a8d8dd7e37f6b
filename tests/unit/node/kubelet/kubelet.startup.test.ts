/** How the kubelet starts, fails to start and stops. The runtime is a fake without pods. */
import { expect, it } from 'vitest';
import { RpcError, serveRpc } from '#host';
import { saveCertificate } from '../../../../src/node/kubelet/client-certificate.ts';
import { kubelet } from '../../../../src/node/kubelet/kubelet.ts';
import type { Loose } from './api-server.ts';
import { certificatePem, createNodeBench, CURRENT_PEM, kubeconfigFor, NODE_IP, type NodeBench } from './node-bench.ts';

function startRuntime({ process }: NodeBench, error?: RpcError): void {
  const answer = (value: object) => async () => (error ? Promise.reject(error) : value);
  const unary = {
    'Runtime/Status': answer({ conditions: [] }),
    'Runtime/Version': answer({ runtimeVersion: 'v2' }),
    'Image/ListImages': answer({ images: [] }),
  };
  void process.network.listen(10010, {}, (connection) => serveRpc(connection, { unary }));
}

/** Runs a kubelet for up to two seconds. `code` is its exit code, if it has exited. */
async function start(bench: NodeBench, ...argv: string[]) {
  const result = { code: undefined as number | undefined, output: '', terminate: (): void => expect.unreachable() };
  const stream = { write: async (text: string) => void (result.output += text) };
  const onSignal = (_: string, handler: () => void): void => void (result.terminate = handler);
  const exit = kubelet({ ...bench.process, argv, stdout: stream, stderr: stream, onSignal } as Loose).then((code) => (result.code = code));
  await Promise.race([exit, bench.run(2_000)]);
  return result;
}

it('prints its version without root, but needs root to run', async () => {
  const bench = await createNodeBench();
  bench.process.kernel = undefined;
  expect(await start(bench, '--version')).toMatchObject({ code: 0, output: expect.stringMatching(/^Kubernetes v1\.\d+\.\d+\n$/) });
  expect(await start(bench)).toMatchObject({ code: 1, output: expect.stringContaining('must be run as root') });
});

it.each([
  ['--max-podz=1', 'failed to parse kubelet flag: unknown flag: --max-podz'],
  ['--authorization-mode=RBAC', 'unknown authorization mode RBAC'],
  ['--address=10.0.0.99', 'listen tcp 10.0.0.99:10250: bind: cannot assign requested address'],
  ['--port=8080', 'Failed to listen and serve: '],
  ['--kubeconfig=/damaged.conf', 'failed to run Kubelet: invalid kubeconfig: '],
])('exits with 1 for %s', async (flag, message) => {
  const bench = await createNodeBench();
  startRuntime(bench);
  bench.write('/damaged.conf', kubeconfigFor({ 'client-certificate-data': '%%' }));
  const { code, output } = await start(bench, flag);
  expect([code, output]).toEqual([1, expect.stringMatching(/^E0105 .* run.go:72\] "command failed" err=/)]);
  expect(output).toContain(message);
});

it.each([[[]], [[`--address=${NODE_IP}`]], [['--address=10.0.0.99', '--enable-server=false', '--read-only-port=0']]])(
  'runs with %j until it gets SIGTERM, and prints its warnings',
  async (flags) => {
    const bench = await createNodeBench();
    startRuntime(bench);
    const result = await start(bench, '--event-qps=1', ...flags);
    expect(result).toMatchObject({ code: undefined, output: expect.stringMatching(/^W0105 .*--event-qps has no effect in this lab\n$/) });
    expect(bench.logs).toContain('info: Started kubelet');
    result.terminate();
    await bench.run(10);
    expect(result.code).toBe(0);
  },
);

it.each<[string, (bench: NodeBench) => void, string, number]>([
  ['is down', () => undefined, 'connect: connection refused', 3],
  [
    'lacks the CRI',
    (bench) => startRuntime(bench, new RpcError('Unimplemented', 'unknown service')),
    'code = Unimplemented desc = unknown service',
    1,
  ],
])('exits with 1 if the runtime %s', async (_, prepare, message, attempts) => {
  const bench = await createNodeBench();
  prepare(bench);
  expect(await start(bench)).toMatchObject({ code: 1, output: expect.stringContaining(message) });
  expect(bench.logs.filter((line) => line.includes('sanity check'))).toHaveLength(attempts);
});

it.each<[string, (bench: NodeBench) => void]>([
  ['is still starting', (bench) => bench.process.clock.after(700, () => startRuntime(bench))],
  ['has another error', (bench) => startRuntime(bench, new RpcError('Internal', 'busy'))],
])('keeps running if the runtime %s', async (_, prepare) => {
  const bench = await createNodeBench();
  prepare(bench);
  expect(await start(bench)).toMatchObject({ code: undefined, output: '' });
  expect(bench.logs).toContain('info: Started kubelet');
});

it.each([
  [
    'bootstraps again if its certificate has expired',
    1_000,
    [],
    1,
    /bootstrap client certificate in \/kubelet.conf is expired: 2026-01-05 09:00:01/,
  ],
  ['rotates a certificate that is due', 10_000, ['--rotate-certificates'], 1, /^$/],
  ['keeps a valid certificate without --rotate-certificates', 10_000, [], 0, /^$/],
])('%s', async (_, lifeMs, flags, requestCount, output) => {
  const bench = await createNodeBench();
  const key = bench.process.crypto.generateKey();
  startRuntime(bench);
  saveCertificate(bench.process, certificatePem(bench, 'system:node:worker-1', key, lifeMs), key);
  bench.write('/kubelet.conf', kubeconfigFor({ 'client-certificate': CURRENT_PEM, 'client-key': CURRENT_PEM }));
  bench.write('/bootstrap.conf', kubeconfigFor({ token: 'abc' }));
  await bench.run(9_000);
  expect((await start(bench, '--kubeconfig=/kubelet.conf', '--bootstrap-kubeconfig=/bootstrap.conf', ...flags)).output).toMatch(output);
  expect(bench.api.list('certificatesigningrequests')).toHaveLength(requestCount);
});
