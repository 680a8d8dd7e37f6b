import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startBareLab, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps, pod, pods } from './fixtures.ts';
import { beforeNextWrite, failureOf, patch, post, put, remove, warningsOf } from '../lab/requests.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startBareLab();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('keeps an object with finalizers until the last one is gone', async () => {
    await lab.ask({ method: 'POST', path: maps, body: configMap('held', {}, { finalizers: ['example.com/hold'] }) });
    const deleted = await lab.ask({ method: 'DELETE', path: `${maps}/held` });
    expect(deleted.json.metadata.deletionGracePeriodSeconds).toBe(0);
    await lab.ask({
      method: 'PATCH',
      path: `${maps}/held`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { metadata: { finalizers: null } },
    });
    expect((await lab.ask({ path: `${maps}/held` })).status).toBe(404);
  });

  it('binds a pod once, lets it end gracefully, and removes it when its kubelet says so', async () => {
    await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'one' }, target: { kind: 'Node', name: 'worker-1' } };
    const bound = await lab.ask({ method: 'POST', path: `${pods}/one/binding`, body: binding });
    expect(bound.json).toEqual({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 });
    const again = await lab.ask({ method: 'POST', path: `${pods}/one/binding`, body: binding });
    expect(again.json.message).toBe('Operation cannot be fulfilled on pods/binding "one": pod one is already assigned to node "worker-1"');
    const deleted = await lab.ask({ method: 'DELETE', path: `${pods}/one` });
    expect(deleted.json.metadata.deletionGracePeriodSeconds).toBe(30);
    expect((await lab.ask({ path: `${pods}/one` })).status).toBe(200);
    await lab.ask({ method: 'DELETE', path: `${pods}/one?gracePeriodSeconds=0` });
    expect((await lab.ask({ path: `${pods}/one` })).status).toBe(404);
  });
});

const jobs = '/apis/batch/v1/namespaces/default/jobs';
const controllers = '/api/v1/namespaces/default/replicationcontrollers';
const namespaces = '/api/v1/namespaces';
const HOLD = 'example.com/hold';
const template = (restartPolicy: string) => ({ metadata: { labels: { a: 'b' } }, spec: pod('', {}, { restartPolicy }).spec });
const specs: Record<string, object> = { [jobs]: { template: template('Never') }, [controllers]: { template: template('Always') } };

it.each([
  [maps, [], 'propagationPolicy=Orphan', ['orphan']],
  [maps, ['orphan', HOLD], 'propagationPolicy=Foreground', [HOLD, 'foregroundDeletion']],
  [maps, ['foregroundDeletion'], 'propagationPolicy=Background', undefined],
  [maps, ['foregroundDeletion'], '', ['foregroundDeletion']],
  [maps, [], 'orphanDependents=true', ['orphan']],
  [maps, ['orphan'], 'orphanDependents=false', undefined],
  [jobs, [], '', ['orphan']],
  [jobs, ['foregroundDeletion'], '', ['foregroundDeletion']],
  [jobs, [], 'propagationPolicy=Background', undefined],
  [controllers, [], '', ['orphan']],
])('deleting from %s with the finalizers %j and "%s" leaves %j', async (path, finalizers, query, expected) => {
  const lab = await startBareLab();
  await post(lab, path, { metadata: { name: 'a', finalizers }, spec: specs[path] });
  const response = await remove(lab, `${path}/a?${query}`);
  const { json } = await lab.ask({ path: `${path}/a` });
  expect([response.status, json.code, json.metadata.finalizers]).toEqual([200, expected ? undefined : 404, expected]);
  expect(warningsOf(response)).toEqual(path === jobs && !query ? [expect.stringContaining('child pods are preserved by default')] : []);
});

it('returns a Status for most kinds, and the deleted object for some', async () => {
  const lab = await startBareLab();
  const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const { uid } = (await post(lab, roles, { metadata: { name: 'a' } })).json.metadata;
  expect((await remove(lab, `${roles}/a`)).json.details).toEqual({
    name: 'a',
    group: 'rbac.authorization.k8s.io',
    kind: 'clusterroles',
    uid,
  });
  await post(lab, pods, pod('a'));
  expect((await remove(lab, `${pods}/a`)).json.kind).toBe('Pod');
  expect(failureOf(await remove(lab, `${pods}/a`))).toBe('404 pods "a" not found');
});

it('checks the preconditions', async () => {
  const lab = await startBareLab();
  const { uid, resourceVersion } = (await post(lab, maps, configMap('a'))).json.metadata;
  const removeIf = async (preconditions: object) => failureOf(await remove(lab, `${maps}/a`, { preconditions }));
  expect(await removeIf({ uid: 'x' })).toMatch(/^409 .*ConfigMap "a": the UID in the precondition \(x\) does not match/);
  expect(await removeIf({ resourceVersion: '1' })).toMatch(/^409 .*the ResourceVersion in the precondition \(1\) does not match/);
  expect(await removeIf({ uid, resourceVersion })).toMatch(/^200/);
});

it("shortens a pod's grace period but never extends it, and raises its generation once", async () => {
  const lab = await startBareLab();
  await post(lab, pods, pod('a', { finalizers: [HOLD] }, { nodeName: 'worker-1' }));
  const after = async (query: string): Promise<unknown[]> => {
    const { metadata } = (await remove(lab, `${pods}/a?${query}`)).json;
    return [metadata.deletionGracePeriodSeconds, metadata.deletionTimestamp.slice(14), metadata.generation, metadata.finalizers.length];
  };
  expect(await after('')).toEqual([30, '04:35Z', 2, 1]);
  expect(await after('gracePeriodSeconds=60')).toEqual([30, '04:35Z', 2, 1]);
  expect(await after('gracePeriodSeconds=10')).toEqual([10, '04:15Z', 2, 1]);
  expect(await after('gracePeriodSeconds=0')).toEqual([0, '04:05Z', 2, 1]);
  await lab.clock.advance(5_000);
  expect(await after('gracePeriodSeconds=5')).toEqual([0, '04:05Z', 2, 1]);
});

it.each([
  [maps, configMap('a', {}, { finalizers: [HOLD] })],
  [pods, pod('a', {}, { nodeName: 'worker-1' })],
  [namespaces, { metadata: { name: 'a' } }],
])("doesn't write when a terminating object in %s is deleted again", async (path, body) => {
  const lab = await startBareLab();
  await post(lab, path, body);
  const first = await remove(lab, `${path}/a`);
  await lab.clock.advance(5_000);
  expect((await remove(lab, `${path}/a`)).json).toEqual(first.json);
});

it('adds the finalizer of a policy to an object that is already terminating', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a', {}, { finalizers: [HOLD] }));
  await remove(lab, `${maps}/a`);
  expect((await remove(lab, `${maps}/a?propagationPolicy=Orphan`)).json.metadata.finalizers).toEqual([HOLD, 'orphan']);
});

it.each([
  [[], 404],
  [[HOLD], 200],
])('after deleting a finalized namespace with the finalizers %j, a read gets %i', async (finalizers, status) => {
  const lab = await startBareLab();
  await post(lab, namespaces, { metadata: { name: 'a', finalizers } });
  await put(lab, `${namespaces}/a/finalize`, { metadata: { name: 'a', finalizers }, spec: { finalizers: [] } });
  await remove(lab, `${namespaces}/a`);
  await remove(lab, `${namespaces}/a`);
  expect((await lab.ask({ path: `${namespaces}/a` })).status).toBe(status);
});

it('marks a namespace as Terminating, unless admission protects it', async () => {
  const lab = await startBareLab();
  await post(lab, namespaces, { metadata: { name: 'a' } });
  expect((await remove(lab, `${namespaces}/a`)).json).toMatchObject({
    metadata: { deletionTimestamp: '2026-01-02T03:04:05Z' },
    status: { phase: 'Terminating' },
  });
  expect((await remove(lab, `${namespaces}/default`)).status).toBe(403);
});

it("releases a Service's IP only when the Service is gone", async () => {
  const lab = await startBareLab();
  const services = '/api/v1/namespaces/default/services';
  const hasIp = (): boolean => lab.etcd.keys().includes('/registry/ipaddresses/10.96.0.9');
  await post(lab, services, { metadata: { name: 'a' }, spec: { clusterIP: '10.96.0.9', ports: [{ port: 80 }] } });
  await remove(lab, `${services}/a?dryRun=All`);
  await remove(lab, `${services}/a?propagationPolicy=Orphan`);
  await patch(lab, `${services}/a`, { metadata: { labels: { a: 'b' } } });
  expect(hasIp()).toBe(true);
  await remove(lab, `${services}/a?propagationPolicy=Background`);
  expect(hasIp()).toBe(false);
});

it('retries a deletion after a concurrent write', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a'));
  beforeNextWrite(lab, () => patch(lab, `${maps}/a`, { metadata: { finalizers: [HOLD] } }));
  expect((await remove(lab, `${maps}/a`)).json.metadata).toMatchObject({ finalizers: [HOLD], deletionGracePeriodSeconds: 0 });
});

it("doesn't orphan the Jobs of a CronJob by default", async () => {
  const [lab, cronJobs] = [await startBareLab(), jobs.replace('jobs', 'cronjobs')];
  await post(lab, cronJobs, { metadata: { name: 'a' }, spec: { schedule: '* * * * *', jobTemplate: { spec: specs[jobs] } } });
  expect((await remove(lab, `${cronJobs}/a`)).json.status).toBe('Success');
});
