/** Quotas and limit ranges at the API server: what is filled in, what is refused, what is booked. */
import { describe, expect, it } from 'vitest';
import { startLab, type Lab, type Told } from './lab/server.ts';
import { createQuotaRace } from '../../../simulation/cluster/quota-race.ts';

const podOf = (name: string, resources?: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { automountServiceAccountToken: false, containers: [{ name: 'c', image: 'busybox', ...(resources ? { resources } : {}) }] },
});
const at = (plural: string): string => `/api/v1/namespaces/default/${plural}`;
const create = (lab: Lab, plural: string, body: object): Promise<Told> => lab.ask({ method: 'POST', path: at(plural), body });

async function labWith(plural: string, body: object): Promise<Lab> {
  const lab = await startLab();
  await create(lab, 'serviceaccounts', { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } });
  expect((await create(lab, plural, body)).status).toBe(201);
  return lab;
}

describe('a LimitRange', () => {
  const range = {
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'l' },
    spec: { limits: [{ type: 'Container', default: { cpu: '500m' }, defaultRequest: { cpu: '100m' }, max: { cpu: '1' } }] },
  };
  it('gives containers what they do not say, and notes it', async () => {
    const lab = await labWith('limitranges', range);
    const { json } = await create(lab, 'pods', podOf('a'));
    expect(json.spec.containers[0].resources).toEqual({ requests: { cpu: '100m' }, limits: { cpu: '500m' } });
    expect(json.metadata.annotations['kubernetes.io/limit-ranger']).toBe(
      'LimitRanger plugin set: cpu request for container c; cpu limit for container c',
    );
  });
  it('refuses more than its most', async () => {
    const lab = await labWith('limitranges', range);
    const { status, json } = await create(lab, 'pods', podOf('a', { limits: { cpu: '2' }, requests: { cpu: '1' } }));
    expect([status, json.message]).toEqual([403, 'pods "a" is forbidden: maximum cpu usage per Container is 1, but limit is 2']);
  });
});

describe('the bounds of a LimitRange', () => {
  const claim = (storage: string): object => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'c' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  });
  const cpu = { type: 'Container', min: { cpu: '200m' }, max: { cpu: '800m' } };
  const onPods = (requests?: string, limits?: string): object =>
    podOf('a', { ...(requests ? { requests: { cpu: requests } } : {}), ...(limits ? { limits: { cpu: limits } } : {}) });
  it.each([
    ['a limit from which the request came', cpu, onPods(undefined, '1'), 'maximum cpu usage per Container is 800m, but limit is 1'],
    ['a request below the least', cpu, onPods('100m', '500m'), 'minimum cpu usage per Container is 200m, but request is 100m'],
    [
      'too great a distance',
      { type: 'Container', maxLimitRequestRatio: { cpu: '2' } },
      onPods('100m', '500m'),
      'cpu max limit to request ratio per Container is 2, but provided ratio is 5.000000',
    ],
    ['a pod', { type: 'Pod', max: { cpu: '1' } }, onPods('1', '2'), 'maximum cpu usage per Pod is 1, but limit is 2'],
    [
      'a claim that is too large',
      { type: 'PersistentVolumeClaim', max: { storage: '1Gi' } },
      claim('2Gi'),
      'maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 2Gi',
    ],
  ])('refuse %s once', async (_, item, body, message) => {
    const lab = await labWith('limitranges', { apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'l' }, spec: { limits: [item] } });
    const { status, json } = await create(lab, 'kind' in body && body.kind === 'Pod' ? 'pods' : 'persistentvolumeclaims', body);
    expect([status, json.message.replace(/^.* is forbidden: /, '')]).toEqual([403, message]);
  });
});

describe('a ResourceQuota', () => {
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'q' }, spec: { hard: { pods: '1', 'requests.cpu': '1' } } };
  /** The controller's part: what is allowed and used at first. */
  async function labWithQuota(): Promise<Lab> {
    const lab = await labWith('resourcequotas', quota);
    const status = { hard: quota.spec.hard, used: { pods: '0', 'requests.cpu': '0' } };
    const path = `${at('resourcequotas')}/q/status`;
    const told = await lab.ask({ method: 'PATCH', path, body: { status }, headers: { 'content-type': 'application/merge-patch+json' } });
    expect(told.status).toBe(200);
    return lab;
  }
  it('books what it lets through and refuses what would pass it', async () => {
    const lab = await labWithQuota();
    expect((await create(lab, 'pods', podOf('a', { requests: { cpu: '250m' } }))).status).toBe(201);
    expect((await lab.ask({ path: `${at('resourcequotas')}/q` })).json.status.used).toEqual({ pods: '1', 'requests.cpu': '250m' });
    const { status, json } = await create(lab, 'pods', podOf('b', { requests: { cpu: '250m' } }));
    expect([status, json.message]).toEqual([
      403,
      'pods "b" is forbidden: exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1',
    ]);
  });
  it('admits exactly what fits when many requests race', async () => {
    const lab = await labWithQuota();
    const answers = await Promise.all(
      Array.from({ length: 20 }, (_, index) => create(lab, 'pods', podOf(`p${index}`, { requests: { cpu: '1m' } }))),
    );
    expect(answers.map(({ status }) => status).sort()).toEqual([201, ...Array<number>(19).fill(403)]);
  });
  it('stores a charge and its object at one revision, so that no recount can come between them', async () => {
    const lab = await labWithQuota();
    const { json } = await create(lab, 'pods', podOf('a', { requests: { cpu: '250m' } }));
    expect((await lab.ask({ path: `${at('resourcequotas')}/q` })).json.metadata.resourceVersion).toBe(json.metadata.resourceVersion);
  });
  it("breaks the simulator's invariant only if a stale count overwrites a charge", async () => {
    const hard = { secrets: '4' };
    const lab = await labWith('resourcequotas', { ...quota, spec: { hard } });
    const writeCount = (secrets: string): Promise<unknown> =>
      lab.ask({
        method: 'PATCH',
        path: `${at('resourcequotas')}/q/status`,
        body: { status: { hard, used: { secrets } } },
        headers: { 'content-type': 'application/merge-patch+json' },
      });
    const race = createQuotaRace(async (method, path, body) => (await lab.ask({ method, path: at('secrets') + path, body })).text, 4);
    await writeCount('0');
    await race.round();
    await race.round();
    expect(() => race.check()).not.toThrow();
    // Three Secrets exist, so this count is one too low.
    await writeCount('2');
    await race.round();
    expect(() => race.check()).toThrow(/^a quota of 4 was exceeded by (race-\w+, ){4}race-\w+$/);
  });
  it('asks for the amounts it counts', async () => {
    const lab = await labWithQuota();
    const { status, json } = await create(lab, 'pods', podOf('a'));
    expect([status, json.message]).toEqual([403, 'pods "a" is forbidden: failed quota: q: must specify requests.cpu for: c']);
  });
  it('books nothing in a dry run', async () => {
    const lab = await labWithQuota();
    const path = `${at('pods')}?dryRun=All`;
    expect((await lab.ask({ method: 'POST', path, body: podOf('a', { requests: { cpu: '1' } }) })).status).toBe(201);
    expect((await lab.ask({ path: `${at('resourcequotas')}/q` })).json.status.used.pods).toBe('0');
  });
});

describe('claims', () => {
  it('get the default class, and a finalizer that keeps them while they are used', async () => {
    const lab = await startLab();
    const path = '/apis/storage.k8s.io/v1/storageclasses';
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    const storageClass = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'standard', annotations },
      provisioner: 'x/y',
    };
    expect((await lab.ask({ method: 'POST', path, body: storageClass })).status).toBe(201);
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'c' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    };
    const { json } = await create(lab, 'persistentvolumeclaims', claim);
    expect(json.spec.storageClassName).toBe('standard');
    expect(json.metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
  });
});
