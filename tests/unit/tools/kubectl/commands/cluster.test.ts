import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

const REVIEWS = 'POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews';

it.each([
  ['create deploy', { resourceAttributes: { verb: 'create', group: 'apps', resource: 'deployments', namespace: 'shop' } }],
  ['get pods/db', { resourceAttributes: { verb: 'get', resource: 'pods', name: 'db', namespace: 'shop' } }],
  ['get pods --subresource=log', { resourceAttributes: { verb: 'get', resource: 'pods', subresource: 'log', namespace: 'shop' } }],
  ['list pods -A', { resourceAttributes: { verb: 'list', resource: 'pods' } }],
  ['get /healthz', { nonResourceAttributes: { verb: 'get', path: '/healthz' } }],
])('auth can-i %s asks about %j', async (args, spec) => {
  const { kubectl, answer, requests } = await createShopBench();
  answer(REVIEWS, { status: { allowed: true } });
  expect(await kubectl(`auth can-i ${args}`)).toBe('yes\n');
  expect(requests('POST')[0]!.body.spec).toEqual(spec);
});

it.each([
  ['', 'no\n'],
  ['-q', ''],
])('auth can-i with "%s" prints %j and fails if the answer is no', async (flag, stdout) => {
  const { bench, answer } = await createShopBench();
  answer(REVIEWS, { status: { allowed: false } });
  expect(await bench.run(`kubectl auth can-i get pods ${flag}`)).toEqual({ stdout, stderr: '', code: 1 });
});

it('auth can-i --list asks about the namespace of -n', async () => {
  const { kubectl, answer, requests } = await createShopBench();
  answer('POST /apis/authorization.k8s.io/v1/selfsubjectrulesreviews', { status: {} });
  await kubectl('auth can-i --list');
  expect(requests('POST')[0]!.body.spec).toEqual({ namespace: 'shop' });
});
