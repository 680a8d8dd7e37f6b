import { expect, it } from 'vitest';
import { failureOf } from '../lab/requests.ts';
import { startLab } from '../lab/server.ts';

const path = '/api/v1/componentstatuses';

it('reports a component that passes its health check', async () => {
  const lab = await startLab({ started: false, server: { probe: async () => ({ status: 200, text: 'ok' }) } });
  expect((await lab.ask({ path: `${path}/scheduler` })).json.conditions).toEqual([{ type: 'Healthy', status: 'True', message: 'ok' }]);
  expect(failureOf(await lab.ask({ path: `${path}/kubelet` }))).toBe('404 componentstatus "kubelet" not found');
});

it('says why each component is unhealthy', async () => {
  const probe = async (port: number) => (port === 10_259 ? { status: 500, text: 'not ready' } : Promise.reject(new Error('refused')));
  const lab = await startLab({ started: false, server: { probe } });
  lab.etcd.isDown = true;
  expect((await lab.ask({ path })).json.items).toMatchObject(
    [
      ['etcd-0', 'etcdserver: request timed out'],
      ['scheduler', 'not ready'],
      ['controller-manager', 'Get "https://127.0.0.1:10257/healthz": refused'],
    ].map(([name, message]) => ({ metadata: { name }, conditions: [{ status: 'False', message }] })),
  );
});
