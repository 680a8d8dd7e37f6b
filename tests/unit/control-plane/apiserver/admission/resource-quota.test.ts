import { describe, expect, it } from 'vitest';
import { resourceQuotaAdmission } from '../../../../../src/control-plane/apiserver/admission/resource-quota.ts';
import { createQuotaRace } from '../../../../simulation/cluster/quota-race.ts';
import type { Lab } from '../lab/server.ts';
import { at, create, labWith, podOf } from './fixtures.ts';
import { labWithObjects, make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

it('requires requests of init containers', async () => {
  const lab = await labWithObjects([make('ResourceQuota', { name: 'other', namespace: 'other' })]);
  const path = '/api/v1/namespaces/default';
  const metadata = { name: 'default' };
  const quota = { metadata, spec: { hard: { cpu: '2' } }, status: { hard: { cpu: '2' }, used: { cpu: '0' } } };
  await lab.ask({ method: 'POST', path: `${path}/serviceaccounts`, body: { metadata } });
  await lab.ask({ method: 'POST', path: `${path}/resourcequotas`, body: quota });
  await lab.ask({ method: 'PUT', path: `${path}/resourcequotas/default/status`, body: quota });
  const spec = {
    initContainers: [{ name: 'setup', image: 'busybox' }],
    containers: [{ name: 'c', image: 'nginx', resources: { requests: { cpu: '1' } } }],
  };
  const answer = await lab.ask({ method: 'POST', path: `${path}/pods`, body: { metadata, spec } });
  expect(answer.status).toBe(403);
  expect(answer.text).toContain('must specify cpu for: setup');
});

describe('a ResourceQuota', () => {
  const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'q' }, spec: { hard: { pods: '1', 'requests.cpu': '1' } } };
  /** The controller's part: what is allowed and used at first. */
  async function labWithQuota(): Promise<Lab> {
    const lab = await labWith('resourcequotas', quota);
    const status = { hard: quota.spec.hard, used: { pods: '0', 'requests.cpu': '0' } };
    const path = `${at('resourcequotas')}/q/status`;
    const response = await lab.ask({
      method: 'PATCH',
      path,
      body: { status },
      headers: { 'content-type': 'application/merge-patch+json' },
    });
    expect(response.status).toBe(200);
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

describe('the usage of a write', () => {
  const quota = (spec = {}) =>
    make('ResourceQuota', 'q', { spec: { hard: { cpu: '4' }, ...spec }, status: { hard: { cpu: '4' }, used: { cpu: '5' } } });
  const using = (cpu: string, spec = {}) => pod({ containers: [{ name: 'app', resources: { requests: { cpu } } }], ...spec });
  const exceeded = (cpu: number): string => `exceeded quota: q, requested: cpu=${cpu}, used: cpu=5, limited: cpu=4`;
  const terminating = { scopes: ['Terminating'] };

  it.each([
    ['the growth of a resize', { object: using('3'), old: using('1'), subresource: 'resize' }, {}, exceeded(2)],
    ['nothing for an update that adds nothing', { object: using('1'), old: using('1') }, {}, undefined],
    ['nothing for an update of a pod without requests', { object: pod(), old: pod() }, {}, undefined],
    ['nothing for a status update', { object: using('3'), old: using('1'), subresource: 'status' }, {}, undefined],
    ['nothing for a deletion', { old: using('3') }, {}, undefined],
    ['nothing outside the scope', { object: using('3') }, terminating, undefined],
    [
      'everything when a pod enters the scope',
      { object: using('3', { activeDeadlineSeconds: 1 }), old: using('3') },
      terminating,
      exceeded(3),
    ],
  ])('is %s', async (_, write, spec, refusal) => {
    expect((await runPlugin(resourceQuotaAdmission, write, [quota(spec)])).refusal).toBe(refusal);
  });
});

it('refuses a dry run that exceeds a quota, but never counts Events', async () => {
  const hard = { secrets: '0', 'count/events': '0' };
  const stored = [make('ResourceQuota', 'q', { spec: { hard }, status: { hard, used: hard } })];
  expect((await runPlugin(resourceQuotaAdmission, { object: make('Secret', 'a'), dryRun: true }, stored)).refusal).toContain(
    'exceeded quota',
  );
  expect((await runPlugin(resourceQuotaAdmission, { object: make('Event', 'a') }, stored)).refusal).toBeUndefined();
});

it.each([
  ['500m', '512Mi', undefined],
  ['501m', '512Mi', 'exceeded quota: compute, requested: requests.cpu=501m, used: requests.cpu=1500m, limited: requests.cpu=2'],
  [
    '1',
    '1Gi',
    'exceeded quota: compute, requested: limits.memory=1Gi,requests.cpu=1, used: limits.memory=512Mi,requests.cpu=1500m, limited: limits.memory=1Gi,requests.cpu=2',
  ],
])('checks a request of %s and a limit of %s against every quota, and names only what is exceeded', async (cpu, memory, refusal) => {
  const quota = (name: string, hard: object, used: object) => make('ResourceQuota', name, { spec: { hard }, status: { hard, used } });
  const quotas = [
    quota('all-pods', { pods: '2' }, { pods: '1' }),
    quota('compute', { 'requests.cpu': '2', 'limits.memory': '1Gi' }, { 'requests.cpu': '1500m', 'limits.memory': '512Mi' }),
  ];
  const object = pod({ containers: [{ name: 'app', resources: { requests: { cpu }, limits: { memory } } }] });
  expect((await runPlugin(resourceQuotaAdmission, { object }, quotas)).refusal).toBe(refusal);
});
