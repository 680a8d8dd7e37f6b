// @covers src/images/base/go-log.ts
// @covers src/images/catalog/entries
import { expect, test } from 'vitest';
import { createBench } from '../../node/containerd/machine.ts';
import { logOf, start } from '../start-image.ts';

const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.53';

test.each([
  ['dns-suffix', 'default.svc.cluster.local\n'],
  ['dns-server-list', '10.96.0.10\n'],
  ['connect --timeout=1s 127.0.0.1:81', 'REFUSED\n'],
  ['logs-generator -t 2 -d 1s', expect.stringMatching(/^.* 0 [A-Z]+ \/api\/v1\/.*\n.* 1 [A-Z]+ \/api\/v1\/.*\n$/)],
])('%s prints its result and exits', async (line, output) => {
  const bench = await createBench();
  const container = await start(bench, 'once', IMAGE, { args: line.split(' ') });
  await bench.simulation.run(2_000);
  expect([await logOf(bench, container), (await container.status()).state]).toEqual([output, 'CONTAINER_EXITED']);
});

test('liveness is healthy for ten seconds', async () => {
  const server = await start(await createBench(), 'liveness', IMAGE, { args: ['liveness'] });
  expect(await server.sh('sleep 9; wget -qO- 127.0.0.1:8080/healthz')).toBe('ok');
  expect(await server.sh('sleep 2; wget -qO- 127.0.0.1:8080/healthz')).toContain('500');
});

test.each([
  ['serve-hostname', 9376, 'server'],
  ['porter', 81, 'hello'],
])('%s answers on port %d with %s', async (command, port, body) => {
  const server = await start(await createBench(), 'server', IMAGE, { args: [command], env: [{ key: 'SERVE_PORT_81', value: 'hello' }] });
  expect(await server.sh(`wget -qO- 127.0.0.1:${port}`)).toBe(body);
});
