// @covers src/images/catalog/entries
import { expect, test } from 'vitest';
import { createBench } from '../../node/containerd/machine.ts';
import { logOf, start } from '../start-image.ts';

const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.53';

test('fake-gitserver answers on port 8000', async () => {
  const server = await start(await createBench(), 'git', IMAGE, { args: ['fake-gitserver'] });
  expect(await server.sh('wget -qO- 127.0.0.1:8000')).toBe('I am a fake git server');
});

test.each([
  ['127.0.0.1', 'same\n'],
  ['10.244.1.99', expect.stringContaining('500')],
])('no-snat-test compares the address that its peer sees with POD_IP=%s', async (address, output) => {
  const env = Object.entries({ POD_IP: address, NODE_IP: '10.0.0.20' }).map(([key, value]) => ({ key, value }));
  const server = await start(await createBench(), 'snat', IMAGE, { args: ['no-snat-test'], env });
  expect(await server.sh('wget -qO- "127.0.0.1:8080/checknosnat?ips=127.0.0.1:8080" && echo same')).toEqual(output);
});

test('port-forward-tester sends its chunks to the first client, and exits', async () => {
  const bench = await createBench();
  const env = Object.entries({ BIND_PORT: '80', CHUNKS: '3', CHUNK_SIZE: '2', CHUNK_INTERVAL: '10' }).map(([key, value]) => ({
    key,
    value,
  }));
  const server = await start(bench, 'tester', IMAGE, { args: ['port-forward-tester'], env });
  expect(await server.sh('sleep 1 | nc 127.0.0.1 80')).toBe('xxxxxx');
  expect(await logOf(bench, server)).toMatch(/^Accepted client connection\n[^]*Done\n$/);
  expect(await server.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
});

test("net runs the CLOSE_WAIT test's client against its server", async () => {
  const bench = await createBench();
  const runner = (side: string, options: object) =>
    start(bench, side, IMAGE, { args: ['net', `--runner=nat-closewait-${side}`, `--options=${JSON.stringify(options)}`] });
  const server = await runner('server', { LocalAddr: '0.0.0.0:9999', PostFinTimeoutSeconds: 1 });
  const client = await runner('client', { RemoteAddr: `${server.ip}:9999` });
  await bench.simulation.run(2_000);
  for (const side of [server, client]) expect(await side.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
});
