/** Objects that nodes and pods work with, through their whole life in the API: made, read, patched, replaced, found by label, removed as a collection. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, isRunningAndReady, type ApiObject, type Student } from '../student.ts';

const PODS = '/api/v1/namespaces/default/pods';
const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'main', image: 'nginx' }] } };

interface Row {
  /** The behaviour by its name in the official conformance list. */
  readonly name: string;
  readonly path: string;
  readonly object: object;
}

const NAMESPACED = (group: string, plural: string): string => `/${group}/namespaces/default/${plural}`;
const ROWS: readonly Row[] = [
  {
    name: 'ConfigMap lifecycle',
    path: NAMESPACED('api/v1', 'configmaps'),
    object: { apiVersion: 'v1', kind: 'ConfigMap', data: { a: 'b' } },
  },
  { name: 'Secret patching', path: NAMESPACED('api/v1', 'secrets'), object: { apiVersion: 'v1', kind: 'Secret', data: { a: btoa('b') } } },
  {
    name: 'PodTemplate lifecycle',
    path: NAMESPACED('api/v1', 'podtemplates'),
    object: { apiVersion: 'v1', kind: 'PodTemplate', template },
  },
  { name: 'PodTemplate, replace', path: NAMESPACED('api/v1', 'podtemplates'), object: { apiVersion: 'v1', kind: 'PodTemplate', template } },
  {
    name: 'PodTemplate, delete a collection',
    path: NAMESPACED('api/v1', 'podtemplates'),
    object: { apiVersion: 'v1', kind: 'PodTemplate', template },
  },
  {
    name: 'lease API should be available',
    path: NAMESPACED('apis/coordination.k8s.io/v1', 'leases'),
    object: { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', spec: { holderIdentity: 'holder', leaseDurationSeconds: 30 } },
  },
  {
    name: 'RuntimeClass API',
    path: '/apis/node.k8s.io/v1/runtimeclasses',
    object: { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', handler: 'runc' },
  },
  { name: 'Node, resource lifecycle', path: '/api/v1/nodes', object: { apiVersion: 'v1', kind: 'Node' } },
];

describe('in the API', () => {
  let student: Student;

  const send = async (
    method: string,
    path: string,
    body?: object,
    type = 'application/json',
  ): Promise<{ status: number; object: ApiObject }> => {
    const request = { method, headers: { 'content-type': type }, ...(body ? { body: JSON.stringify(body) } : {}) };
    const response = await student.settle(student.lab.fetch(path, request), 20_000, path);
    return { status: response.status, object: JSON.parse(await student.settle(response.text(), 20_000, path)) as ApiObject };
  };

  beforeAll(async () => {
    student = await resumedCluster('node objects', { controlPlanes: 1, workers: 2 });
  });

  it.each(ROWS)('$name', async ({ path, object }) => {
    const labels = { life: 'one' };
    const made = await send('POST', path, { ...object, metadata: { name: 'first', labels } });
    expect(made).toMatchObject({ status: 201, object: { metadata: { name: 'first', labels } } });
    const patched = await send('PATCH', `${path}/first`, { metadata: { annotations: { patched: 'yes' } } }, 'application/merge-patch+json');
    expect(patched.object.metadata.annotations).toMatchObject({ patched: 'yes' });
    const fresh = (await student.read(`${path}/first`))!;
    const replaced = await send('PUT', `${path}/first`, { ...fresh, metadata: { ...fresh.metadata, annotations: { replaced: 'yes' } } });
    expect(replaced).toMatchObject({ status: 200, object: { metadata: { annotations: { replaced: 'yes' } } } });
    await send('POST', path, { ...object, metadata: { name: 'second', labels: { life: 'two' } } });
    const found = async (label: string): Promise<string[]> =>
      (await student.list(`${path}?labelSelector=life%3D${label}`)).map(({ metadata }) => metadata.name);
    expect(await found('one')).toEqual(['first']);
    expect((await send('DELETE', `${path}?labelSelector=life%3Done`)).status).toBe(200);
    expect([await found('one'), await found('two')]).toEqual([[], ['second']]);
    await send('DELETE', `${path}/second`);
  });

  it.each([
    ['ConfigMap, with empty-key', 'configmaps', { kind: 'ConfigMap', data: { '': 'a' } }],
    ['Secrets, with empty-key', 'secrets', { kind: 'Secret', data: { '': btoa('a') } }],
  ])('%s', async (_name, plural, object) => {
    const answer = await send('POST', `/api/v1/namespaces/default/${plural}`, { apiVersion: 'v1', metadata: { name: 'empty' }, ...object });
    expect(answer.status).toBe(422);
    expect(answer.object['message']).toContain('a valid config key must consist of alphanumeric characters');
  });

  it.each([
    ['ConfigMap Volume, immutability', 'configmaps', 'ConfigMap'],
    ['Secrets Volume, immutability', 'secrets', 'Secret'],
  ])('%s', async (_name, plural, kind) => {
    const path = `/api/v1/namespaces/default/${plural}`;
    await send('POST', path, { apiVersion: 'v1', kind, metadata: { name: 'fixed' }, data: { a: btoa('a') } });
    const patch = (body: object) => send('PATCH', `${path}/fixed`, body, 'application/merge-patch+json');
    expect((await patch({ data: { a: btoa('b') }, immutable: true })).status).toBe(200);
    expect((await patch({ data: { a: btoa('c') } })).status).toBe(422);
    expect((await patch({ immutable: false })).status).toBe(422);
    expect((await patch({ metadata: { labels: { still: 'mine' } } })).status).toBe(200);
    expect((await send('DELETE', `${path}/fixed`)).status).toBe(200);
  });

  const podNamed = (name: string, spec: object = {}): object => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '600'] }], ...spec },
  });
  const ready = (name: string): Promise<number> =>
    student.eventually(`${name} is ready`, 60_000, async () => isRunningAndReady(await student.read(`${PODS}/${name}`)));

  it('Pods, completes the lifecycle of a Pod and the PodStatus', async () => {
    await send('POST', PODS, podNamed('whole'));
    await ready('whole');
    const labelled = await send('PATCH', `${PODS}/whole`, { metadata: { labels: { app: 'changed' } } }, 'application/merge-patch+json');
    expect(labelled.object.metadata.labels).toEqual({ app: 'changed', 'topology.kubernetes.io/zone': expect.stringMatching(/^zone-/) });
    const condition = { type: 'example.com/seen', status: 'True' };
    const status = await send(
      'PATCH',
      `${PODS}/whole/status`,
      { status: { conditions: [condition] } },
      'application/strategic-merge-patch+json',
    );
    expect(status.object.status.conditions).toContainEqual(expect.objectContaining(condition));
    await send('DELETE', `${PODS}?labelSelector=app%3Dchanged`);
    await student.eventually('the pod is gone', 60_000, async () => (await student.read(`${PODS}/whole`)) === undefined);
  });

  it('Pods, service environment variables', async () => {
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'fooservice' },
      spec: { ports: [{ port: 8765, targetPort: 8080 }] },
    };
    const { clusterIP } = (await send('POST', '/api/v1/namespaces/default/services', service)).object.spec as { clusterIP: string };
    await student.simulation.run(2_000);
    await send('POST', PODS, podNamed('client'));
    await ready('client');
    const env = (await student.sh('kubectl exec client -- env')).split('\n');
    expect(env).toEqual(
      expect.arrayContaining([
        `FOOSERVICE_SERVICE_HOST=${clusterIP}`,
        'FOOSERVICE_SERVICE_PORT=8765',
        `FOOSERVICE_PORT=tcp://${clusterIP}:8765`,
        `FOOSERVICE_PORT_8765_TCP=tcp://${clusterIP}:8765`,
        'FOOSERVICE_PORT_8765_TCP_PROTO=tcp',
        'FOOSERVICE_PORT_8765_TCP_PORT=8765',
        `FOOSERVICE_PORT_8765_TCP_ADDR=${clusterIP}`,
      ]),
    );
  });

  it.each([
    ['Pod with the non-existing RuntimeClass is rejected.', 'nope'],
    ['Pod with the deleted RuntimeClass is rejected.', 'gone'],
  ])('%s', async (_name, runtimeClassName) => {
    const path = '/apis/node.k8s.io/v1/runtimeclasses';
    await send('POST', path, { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata: { name: 'gone' }, handler: 'runc' });
    await send('DELETE', `${path}/gone`);
    await student.simulation.run(1_000);
    const answer = await send('POST', PODS, podNamed('classless', { runtimeClassName }));
    expect(answer.status).toBe(403);
    expect(answer.object['message']).toContain(`RuntimeClass "${runtimeClassName}" not found`);
  });

  it.each([
    ['Can schedule a pod requesting existing RuntimeClass.', 'light', undefined],
    ['RuntimeClass Overhead field must be respected.', 'heavy', { cpu: '10m', memory: '1Mi' }],
  ])('%s', async (_name, name, podFixed) => {
    const path = '/apis/node.k8s.io/v1/runtimeclasses';
    const overhead = podFixed && { podFixed };
    await send('POST', path, { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata: { name }, handler: 'runc', overhead });
    await student.simulation.run(1_000);
    expect((await send('POST', PODS, podNamed(name, { runtimeClassName: name }))).object.spec.overhead).toEqual(podFixed);
    await student.eventually('it is scheduled', 20_000, async () => (await student.read(`${PODS}/${name}`))!.spec.nodeName !== undefined);
  });

  it('Sysctls, reject invalid sysctls', async () => {
    const sysctls = ['foo-', 'kernel.shmmax', 'bar..', 'safe'].map((name) => ({ name, value: '1' }));
    const answer = await send('POST', PODS, podNamed('invalid', { securityContext: { sysctls } }));
    expect(answer.status).toBe(422);
    expect(answer.object['message']).toContain('spec.securityContext.sysctls[0].name: Invalid value: "foo-"');
    expect(answer.object['message']).not.toContain('kernel.shmmax');
  });

  it('Taint, Pod Eviction on taint removal', async () => {
    const tolerations = [{ key: 'evict', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 }];
    await send('POST', PODS, podNamed('stays', { nodeName: 'worker-2', tolerations }));
    await ready('stays');
    await student.sh('kubectl taint node worker-2 evict=me:NoExecute');
    await student.simulation.run(5_000);
    await student.sh('kubectl taint node worker-2 evict-');
    await student.simulation.run(40_000);
    expect(isRunningAndReady(await student.read(`${PODS}/stays`))).toBe(true);
  });

  it('Pod Eviction, Toleration limits', async () => {
    const tolerate = (tolerationSeconds: number): object => ({
      nodeName: 'worker-2',
      tolerations: [{ key: 'evict', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }],
    });
    await student.sh(
      `${hereDocument('limits.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [podNamed('short', tolerate(5)), podNamed('long', tolerate(30))] }))}`,
    );
    await student.sh('kubectl apply -f limits.json && kubectl wait --for=condition=Ready pod/short pod/long');
    await student.sh('kubectl taint node worker-2 evict=me:NoExecute');
    await student.simulation.run(15_000);
    expect([await student.read(`${PODS}/short`), isRunningAndReady(await student.read(`${PODS}/long`))]).toEqual([undefined, true]);
    await student.simulation.run(25_000);
    expect(await student.read(`${PODS}/long`)).toBeUndefined();
    await student.sh('kubectl taint node worker-2 evict-');
  });
});
