import { expect, it, describe } from 'vitest';
import { make, labWithObjects } from '../lab/objects.ts';
import { startLab } from '../lab/server.ts';
import { create, patch } from '../release-cases.ts';

it('honors --allow-privileged=false', async () => {
  const lab = await labWithObjects([], { config: { allowPrivileged: false } });
  const path = '/api/v1/namespaces/default';
  const metadata = { name: 'default' };
  const plain = { name: 'c', image: 'nginx' };
  const spec = { containers: [{ ...plain, securityContext: { privileged: true } }] };
  await lab.ask({ method: 'POST', path: `${path}/serviceaccounts`, body: { metadata } });
  await lab.ask({ method: 'POST', path: `${path}/podtemplates`, body: { metadata, template: { spec: { containers: [plain] } } } });
  const answers = [
    await lab.ask({ method: 'POST', path: `${path}/pods`, body: { metadata, spec } }),
    await lab.ask({ method: 'PUT', path: `${path}/podtemplates/default`, body: { metadata, template: { spec } } }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([422, 422]);
  for (const answer of answers)
    expect(answer.text).toContain('spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy');
});

it('can read, update the status of, and delete a stored privileged pod that it would now refuse', async () => {
  const allowing = await labWithObjects([], { config: { allowPrivileged: true } });
  const pods = '/api/v1/namespaces/default/pods';
  const spec = { containers: [{ name: 'c', image: 'nginx', securityContext: { privileged: true } }] };
  await allowing.ask(create('/api/v1/namespaces/default/serviceaccounts', 'default'));
  await allowing.ask({ method: 'POST', path: pods, body: { metadata: { name: 'web', finalizers: ['example.com/keep'] }, spec } });
  const lab = await startLab({ etcd: allowing.etcd, clock: allowing.clock, seed: 'later', config: { allowPrivileged: false } });
  const path = `${pods}/web`;
  const statuses = [];
  for (const request of [
    { path },
    patch(`${path}/status`, { status: { message: 'seen' } }),
    patch(path, { metadata: { labels: { a: 'b' } } }),
    { method: 'DELETE', path },
    patch(path, { metadata: { finalizers: null } }),
    { path },
  ])
    statuses.push((await lab.ask(request)).status);
  expect(statuses).toEqual([200, 200, 422, 200, 200, 404]);
});

describe.each([
  ['POST', 'configmaps', []],
  ['PUT', 'configmaps/a', [make('ConfigMap', 'a')]],
])('a %s', (method, path, stored) => {
  const owner = (uid: string) => ({ apiVersion: 'v1', kind: 'Pod', name: uid, uid });

  it.each([
    [['x', 'y', 'x'], ['x', 'y'], expect.stringMatching(/contains duplicate entries; .* observed: x"$/)],
    [['x', 'x'], ['x'], expect.stringMatching(/observed: x"$/)],
    [['x', 'y'], ['x', 'y'], undefined],
  ])('with the owners %j keeps each once, and warns about repeated ones', async (sent, kept, warning) => {
    const lab = await labWithObjects(stored);
    const answer = await lab.ask({
      method,
      path: `/api/v1/namespaces/default/${path}`,
      body: { metadata: { name: 'a', ownerReferences: sent.map(owner) } },
    });
    expect([answer.json.metadata.ownerReferences, answer.header('warning')]).toEqual([kept.map(owner), warning]);
  });
});

it("returns the kind's warnings for a creation and an update", async () => {
  const lab = await labWithObjects();
  const path = '/api/v1/namespaces/default/podtemplates';
  const body = (name: string) => ({
    metadata: { name: 'a' },
    template: { spec: { nodeSelector: { 'beta.kubernetes.io/os': 'linux' }, containers: [{ name, image: 'nginx' }] } },
  });
  const answers = [
    await lab.ask({ method: 'POST', path, body: body('a') }),
    await lab.ask({ method: 'PUT', path: `${path}/a`, body: body('b') }),
  ];
  for (const answer of answers) expect(answer.header('warning')).toContain('beta.kubernetes.io/os');
});
