import { expect, it } from 'vitest';
import { bindingOf, grant, student } from '../authorization/fixtures.ts';
import { admin } from '../lab/server.ts';
import { make, labWithObjects } from '../lab/objects.ts';

const resourceRules = [
  { verbs: ['create'], apiGroups: ['*'], resources: ['selfsubjectrulesreviews'] },
  { verbs: ['get'], apiGroups: [''], resources: ['pods'], resourceNames: ['web'] },
];
const nonResourceRules = [{ verbs: ['get'], nonResourceURLs: ['/logs'] }];

async function review(as: typeof admin, namespace: string) {
  const lab = await labWithObjects([...grant(...resourceRules, ...nonResourceRules), bindingOf(make('Role', 'gone'), 'broken')]);
  return (
    await lab.ask({ method: 'POST', path: '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', body: { spec: { namespace } }, as })
  ).json;
}

it.each([
  [student, 'default', { resourceRules, nonResourceRules }],
  [student, 'broken', { resourceRules, nonResourceRules, evaluationError: 'role.rbac.authorization.k8s.io "gone" not found' }],
  [
    admin,
    'default',
    { resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }], nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }] },
  ],
])('lists the rules of %j in the namespace %s', async (as, namespace, status) => {
  expect((await review(as, namespace)).status).toEqual({ ...status, incomplete: false });
});

it('needs a namespace', async () => {
  expect(await review(admin, '')).toMatchObject({ code: 400, message: 'no namespace on request' });
});
