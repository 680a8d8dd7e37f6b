/** What every kind of workload, budget and limit can be asked: each verb, over one object and over many, its status and its scale. */
import { beforeEach, describe, expect, it } from 'vitest';
import { settle, startLab, type ApiRequest, type Lab, type ApiResponse } from '../lab/server.ts';

const merge = { 'content-type': 'application/merge-patch+json' };
const labels = { app: 'a' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
const once = { spec: { ...template.spec, restartPolicy: 'Never' } };
const selector = { matchLabels: labels };

interface Kind {
  readonly kind: string;
  readonly apiVersion: string;
  readonly plural: string;
  readonly body: object;
  /** A change of its status, where it has one. */
  readonly status?: object;
  readonly isScaled?: boolean;
}
const workload = { selector, template };
const scaled = { status: { replicas: 3 }, isScaled: true };
const KINDS: readonly Kind[] = [
  { kind: 'Deployment', apiVersion: 'apps/v1', plural: 'deployments', body: { spec: workload }, ...scaled },
  { kind: 'ReplicaSet', apiVersion: 'apps/v1', plural: 'replicasets', body: { spec: workload }, ...scaled },
  { kind: 'StatefulSet', apiVersion: 'apps/v1', plural: 'statefulsets', body: { spec: { ...workload, serviceName: 'a' } }, ...scaled },
  {
    kind: 'ReplicationController',
    apiVersion: 'v1',
    plural: 'replicationcontrollers',
    body: { spec: { selector: labels, template } },
    ...scaled,
  },
  { kind: 'DaemonSet', apiVersion: 'apps/v1', plural: 'daemonsets', body: { spec: workload }, status: { numberReady: 3 } },
  { kind: 'ControllerRevision', apiVersion: 'apps/v1', plural: 'controllerrevisions', body: { revision: 1, data: { spec: {} } } },
  { kind: 'Job', apiVersion: 'batch/v1', plural: 'jobs', body: { spec: { template: once } }, status: { active: 1 } },
  {
    kind: 'CronJob',
    apiVersion: 'batch/v1',
    plural: 'cronjobs',
    body: { spec: { schedule: '* * * * *', jobTemplate: { spec: { template: once } } } },
    status: { active: [{ name: 'a' }] },
  },
  {
    kind: 'PodDisruptionBudget',
    apiVersion: 'policy/v1',
    plural: 'poddisruptionbudgets',
    body: { spec: { selector, minAvailable: 1 } },
    status: { disruptionsAllowed: 3 },
  },
  { kind: 'LimitRange', apiVersion: 'v1', plural: 'limitranges', body: { spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] } } },
];

describe.each(KINDS)('$kind', ({ kind, apiVersion, plural, body, status }) => {
  let lab: Lab;
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  const at = (namespace: string, rest = ''): string => `${root}/namespaces/${namespace}/${plural}${rest}`;
  const ask = async (request: ApiRequest, expected = 200): Promise<ApiResponse> => {
    const response = await lab.ask(request);
    expect(response.status, response.text).toBe(expected);
    return response;
  };
  const create = (namespace: string, name: string, group: string): Promise<ApiResponse> =>
    ask({ method: 'POST', path: at(namespace), body: { apiVersion, kind, metadata: { name, labels: { group } }, ...body } }, 201);
  const namesIn = async (path: string): Promise<string[]> =>
    (await ask({ path })).json.items.map(({ metadata }: { metadata: { name: string } }) => metadata.name);

  beforeEach(async () => {
    lab = await startLab();
    await ask(
      { method: 'POST', path: '/api/v1/namespaces', body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other' } } },
      201,
    );
  });

  it('is created, read, listed, watched, patched, replaced, deleted alone and by selector', async () => {
    await create('default', 'one', 'x');
    const { resourceVersion } = (await ask({ path: at('default') })).json.metadata;
    const watching = await lab.watch({ path: `${at('default')}?watch=1&resourceVersion=${resourceVersion}` });
    await create('other', 'two', 'x');
    await create('default', 'three', 'y');
    expect(await namesIn(`${root}/${plural}?labelSelector=group%3Dx`)).toEqual(['one', 'two']);
    const path = at('default', '/one');
    const patched = await ask({ method: 'PATCH', path, headers: merge, body: { metadata: { labels: { patched: 'yes' } } } });
    expect((await ask({ path })).json.metadata.labels).toEqual({ group: 'x', patched: 'yes' });
    const changed = { ...patched.json, metadata: { ...patched.json.metadata, annotations: { replaced: 'yes' } } };
    await ask({ method: 'PUT', path, body: changed });
    expect((await ask({ path })).json.metadata.annotations).toMatchObject({ replaced: 'yes' });
    await ask({ method: 'DELETE', path: at('default', '/three'), body: { propagationPolicy: 'Background' } });
    await ask({ method: 'DELETE', path: `${at('default')}?labelSelector=group%3Dx`, body: { propagationPolicy: 'Background' } });
    expect(await namesIn(`${root}/${plural}`)).toEqual(['two']);
    await settle();
    expect(watching.events.map(({ type, object }) => `${type} ${object.metadata.name}`)).toEqual([
      'ADDED three',
      'MODIFIED one',
      'MODIFIED one',
      'DELETED three',
      'DELETED one',
    ]);
    watching.cancel();
  });

  if (status !== undefined)
    it('has a status that is read, patched and replaced apart from the rest', async () => {
      await create('default', 'one', 'x');
      const path = at('default', '/one/status');
      const patched = await ask({ method: 'PATCH', path, headers: merge, body: { metadata: { annotations: { by: 'patch' } }, status } });
      expect(patched.json).toMatchObject({ metadata: { annotations: { by: 'patch' } }, status: status! });
      const conditions = [
        { type: 'Seen', status: 'True', reason: 'E2E', message: 'Set from a test', lastTransitionTime: '2026-01-02T03:04:05Z' },
      ];
      const replaced = kind === 'CronJob' ? { lastScheduleTime: '2026-01-02T03:04:05Z' } : { conditions };
      await ask({ method: 'PUT', path, body: { ...patched.json, spec: {}, status: { ...patched.json.status, ...replaced } } });
      expect((await ask({ path })).json).toMatchObject({ spec: patched.json.spec, status: replaced });
    });
});

describe.each(KINDS.filter(({ isScaled }) => isScaled))('the scale of a $kind', ({ kind, apiVersion, plural, body }) => {
  it('is read, replaced and patched', async () => {
    const lab = await startLab();
    const path = `${apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`}/namespaces/default/${plural}`;
    await lab.ask({ method: 'POST', path, body: { apiVersion, kind, metadata: { name: 'one' }, ...body } });
    const scale = `${path}/one/scale`;
    const { json } = await lab.ask({ path: scale });
    expect(json).toMatchObject({ apiVersion: 'autoscaling/v1', kind: 'Scale', spec: { replicas: 1 } });
    await lab.ask({ method: 'PUT', path: scale, body: { ...json, spec: { replicas: 2 } } });
    expect((await lab.ask({ path: `${path}/one` })).json.spec.replicas).toBe(2);
    await lab.ask({ method: 'PATCH', path: scale, headers: merge, body: { spec: { replicas: 4 } } });
    expect((await lab.ask({ path: scale })).json.spec.replicas).toBe(4);
  });
});

it('a PriorityClass changes in its description, not in its value', async () => {
  const lab = await startLab();
  const path = '/apis/scheduling.k8s.io/v1/priorityclasses';
  const created = await lab.ask({
    method: 'POST',
    path,
    body: { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'high' }, value: 10 },
  });
  const patch = (body: object): Promise<ApiResponse> => lab.ask({ method: 'PATCH', path: `${path}/high`, headers: merge, body });
  expect((await patch({ description: 'patched' })).json).toMatchObject({ value: 10, description: 'patched' });
  const put = await lab.ask({
    method: 'PUT',
    path: `${path}/high`,
    body: { ...created.json, metadata: { name: 'high' }, description: 'put' },
  });
  expect(put.json).toMatchObject({ value: 10, description: 'put' });
  const refused = await patch({ value: 11 });
  expect([refused.status, refused.json.message]).toEqual([
    422,
    'PriorityClass.scheduling.k8s.io "high" is invalid: value: Forbidden: may not be changed in an update.',
  ]);
  const names = (await lab.ask({ path })).json.items.map(({ metadata }: { metadata: { name: string } }) => metadata.name);
  expect(names).toContain('high');
});
