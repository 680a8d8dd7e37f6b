import { expect, it } from 'vitest';
import { createTestCheckpoint } from '../lab/checkpoint.ts';
import { namesOf, post, remove } from '../lab/requests.ts';
import { startLab } from '../lab/server.ts';
import { definitionOf, definitions } from '../apiextensions/fixtures.ts';

const schemas = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';
const systemMaps = '/api/v1/namespaces/kube-system/configmaps';

it('retries failed hooks until the default objects exist, and skips them after a resume', async () => {
  const checkpoint = createTestCheckpoint();
  const lab = await startLab({ started: false, server: { checkpoint } });
  const { etcd, clock } = lab;
  const { txn } = etcd;
  etcd.txn = (request) => (request.compare[0]?.key.includes('priorityclasses') ? Promise.reject(new Error('lost')) : txn(request));
  const started = lab.server.start();
  await clock.advance(999);
  expect((await lab.ask({ path: '/readyz' })).text.match(/^\[-\]\S+/gm)).toEqual([
    '[-]poststarthook/scheduling/bootstrap-system-priority-classes',
  ]);
  expect(lab.logs[0]).toBe('warning poststarthook/scheduling/bootstrap-system-priority-classes: lost');
  etcd.txn = txn;
  await Promise.all([started, clock.advance(1)]);
  const keys = [
    'clusterroles/admin',
    'clusterrolebindings/cluster-admin',
    'roles/kube-public/system:controller:bootstrap-signer',
    'priorityclasses/system-node-critical',
    'apiregistration.k8s.io/apiservices/v1.apps',
  ];
  expect(etcd.keys()).toEqual(expect.arrayContaining(keys.map((key) => `/registry/${key}`)));
  await remove(lab, '/apis/rbac.authorization.k8s.io/v1/clusterroles/admin');
  const resumed = await startLab({ etcd, clock, server: { checkpoint: checkpoint.resume() } });
  expect([(await resumed.ask({ path: '/readyz' })).text, etcd.value('/registry/clusterroles/admin')]).toEqual(['ok', undefined]);
});

it('fails if it has no default roles after 30 seconds', async () => {
  const { server, etcd, clock } = await startLab({ started: false });
  etcd.range = () => new Promise(() => undefined);
  const message = 'PostStartHook "rbac/bootstrap-roles" failed: unable to initialize roles: timed out waiting for the condition';
  await Promise.all([expect(server.start()).rejects.toThrow(message), clock.advance(30_000)]);
});

it('restores deleted default objects every minute', async () => {
  const lab = await startLab();
  await remove(lab, `${schemas}/probes`);
  await remove(lab, systemMaps);
  await lab.clock.advance(60_000);
  expect(namesOf(await lab.ask({ path: schemas }))).toContain('probes');
  expect(namesOf(await lab.ask({ path: systemMaps }))).toEqual(['kube-apiserver-legacy-service-account-token-tracking']);
});

it('makes no more calls to etcd after it has stopped', async () => {
  const lab = await startLab();
  await remove(lab, `${schemas}/probes`);
  await post(lab, definitions, definitionOf('cats'));
  await lab.clock.advance(0);
  await lab.server.stop();
  const { length } = lab.etcd.calls;
  await lab.clock.advance(60_000);
  expect([lab.etcd.calls.slice(length), lab.etcd.keys().filter((key) => key.includes('masterleases'))]).toEqual([[], []]);
  expect((await lab.ask({ path: '/readyz/shutdown' })).status).toBe(500);
});
