import { expect, it } from 'vitest';
import { createKubernetesService } from '../../../../../src/control-plane/apiserver/bootstrap/kubernetes-service.ts';
import { post } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

async function setUp() {
  const lab = await startBareLab();
  const { core } = lab.server;
  const serverAt = (advertiseAddress: string) => createKubernetesService({ ...core, config: { ...core.config, advertiseAddress } });
  const read = async (path: string) => (await lab.ask({ path: path.replace('*', 'namespaces/default') + '/kubernetes' })).json;
  const published = async () => [
    (await read('/api/v1/*/endpoints')).subsets,
    (await read('/apis/discovery.k8s.io/v1/*/endpointslices')).endpoints,
  ];
  return { lab, serverAt, read, published };
}

it('publishes the servers that are running', async () => {
  const { lab, serverAt, read, published } = await setUp();
  const [first, second] = [serverAt('10.0.0.1'), serverAt('10.0.0.2')];
  await Promise.all([first.start(), second.start()]);
  await second.stop();
  await lab.clock.advance(20_000);
  expect((await read('/api/v1/*/services')).spec).toMatchObject({ clusterIP: '10.96.0.1', ports: [{ port: 443, targetPort: 6443 }] });
  expect(await published()).toMatchObject([
    [{ addresses: [{ ip: '10.0.0.1' }] }],
    [{ addresses: ['10.0.0.1'], conditions: { ready: true } }],
  ]);
  await first.stop();
  expect([(await published()).map((list) => list?.length ?? 0), lab.logs]).toEqual([[0, 0], []]);
});

it('corrects Endpoints that another client created first', async () => {
  const { lab, serverAt, published } = await setUp();
  const { txn } = lab.etcd;
  lab.etcd.txn = async (request) => {
    if (request.compare[0]?.key.includes('endpoints/')) {
      lab.etcd.txn = txn;
      await post(lab, '/api/v1/namespaces/default/endpoints', { metadata: { name: 'kubernetes' } });
    }
    return txn(request);
  };
  await serverAt('10.0.0.1').start();
  expect((await published())[0]).toMatchObject([{ addresses: [{ ip: '10.0.0.1' }] }]);
});

it("logs what fails, and doesn't wait for etcd for longer than 20 seconds when it stops", async () => {
  const { lab, serverAt } = await setUp();
  const server = serverAt('10.0.0.1');
  await server.start();
  lab.etcd.range = () => Promise.reject(new Error('lost'));
  await lab.clock.advance(10_000);
  await server.stop();
  lab.etcd.txn = () => new Promise(() => undefined);
  await Promise.all([server.stop(), lab.clock.advance(20_000)]);
  expect(lab.logs).toEqual([
    'error unable to sync kubernetes service: lost',
    'warning could not withdraw from the kubernetes service: lost',
    'error RemoveEndpoints() timed out',
  ]);
});
