import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startBareLab, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps, pod, pods } from './fixtures.ts';
import { beforeNextWrite, failureOf, patch, post, remove } from '../lab/requests.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startBareLab();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('creates a pod with defaults, admission and managed fields, and stores it under its real key', async () => {
    const created = await lab.ask({ method: 'POST', path: pods, body: pod('one', { labels: { app: 'one' } }) });
    expect(created.status, created.text).toBe(201);
    expect(created.json.spec).toMatchObject({
      serviceAccountName: 'default',
      priority: 0,
      restartPolicy: 'Always',
      schedulerName: 'default-scheduler',
    });
    expect(created.json.spec.tolerations).toHaveLength(2);
    expect(created.json.spec.volumes[0].name).toMatch(/^kube-api-access-[a-z0-9]{5}$/);
    expect(created.json.metadata.managedFields[0]).toMatchObject({ manager: 'oracle', operation: 'Update' });
    expect(created.json.status).toEqual({ phase: 'Pending', qosClass: 'BestEffort' });
    expect(lab.etcd.keys()).toContain('/registry/pods/default/one');
    const stored = JSON.parse(lab.etcd.value('/registry/pods/default/one')!);
    expect(stored.metadata.resourceVersion).toBeUndefined();
    const got = await lab.ask({ path: `${pods}/one` });
    expect(got.json.metadata.resourceVersion).toBe(String(lab.etcd.revision));
    expect(got.json).toEqual(created.json);
  });

  it('refuses the same name twice', async () => {
    await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    const again = await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    expect(again.status).toBe(409);
    expect(again.json.message).toBe('pods "one" already exists');
  });
});

it.each([
  [{ namespace: 'other' }, '400 the namespace of the provided object does not match the namespace sent on the request'],
  [{ resourceVersion: '5' }, '500 resourceVersion should not be set on objects to be created'],
])('refuses to create an object with %j', async (metadata, expected) => {
  expect(failureOf(await post(await startBareLab(), maps, configMap('a', {}, metadata)))).toBe(expected);
});

it('drops the namespace of a cluster-scoped object', async () => {
  const { json } = await post(await startBareLab(), '/api/v1/nodes', { metadata: { name: 'a', namespace: 'default' } });
  expect([json.metadata.name, json.metadata.namespace]).toEqual(['a', undefined]);
});

it('says so if the object that has the name is being deleted', async () => {
  const lab = await startBareLab();
  await post(lab, maps, configMap('a', {}, { finalizers: ['example.com/hold'] }));
  await remove(lab, `${maps}/a`);
  expect(failureOf(await post(lab, maps, configMap('a', {}, { generateName: 'a-' })))).toBe(
    '409 object is being deleted: configmaps "a" already exists',
  );
});

it('tries eight generated names before it gives up', async () => {
  const lab = await startBareLab();
  const keys = new Set<string>();
  lab.etcd.txn = async ({ compare }) => {
    keys.add(compare[0]!.key);
    return { header: { clusterId: '', memberId: '', revision: 1, raftTerm: 1 }, succeeded: false, responses: [] };
  };
  expect(failureOf(await post(lab, maps, { metadata: { generateName: 'a-' } }))).toMatch(/^409 .*not able to generate a unique name/);
  expect(keys.size).toBe(8);
});

it("frees a pod's slot in the pod limit unless the pod was stored", async () => {
  const lab = await startBareLab();
  const settled: (number | undefined)[] = [];
  lab.server.core.podLimit.take = () => (revision) => settled.push(revision);
  await post(lab, maps, configMap('a'));
  await post(lab, `${pods}?dryRun=All`, pod('a'));
  beforeNextWrite(lab, () => Promise.reject(new Error('lost')));
  await post(lab, pods, pod('a'));
  await post(lab, pods, pod('a'));
  expect(settled).toEqual([undefined, undefined, lab.etcd.revision]);
  lab.server.core.podLimit.take = () => undefined;
  expect(failureOf(await post(lab, pods, pod('b')))).toMatch(/^403 pods "b" is forbidden: exceeded the lab's limit/);
});

it('runs validating admission', async () => {
  const lab = await startBareLab();
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  await patch(lab, '/api/v1/namespaces/default', { metadata: { labels } });
  expect(failureOf(await post(lab, pods, pod('a')))).toMatch(/^403 .*violates PodSecurity/);
});
