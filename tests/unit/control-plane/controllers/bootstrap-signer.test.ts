import { createHmac } from 'node:crypto';
import { expect, test } from 'vitest';
import type { ConfigMap } from '#api';
import { bootstrapSigner } from '../../../../src/control-plane/controllers/bootstrap-signer.ts';
import { tokenSecret } from './bootstrap-signer/token-secret.ts';
import { Bench, LOGGED, objectOf, reactionTo, retriedAfter, run, timeAt } from './control-loop-bench.ts';

const ID = 'configmaps kube-public/cluster-info';
const info = (data: object) => objectOf('ConfigMap', 'cluster-info', { data }, { namespace: 'kube-public' });
const dataOf = (bench: Bench) => bench.get<ConfigMap>(ID)?.data ?? {};
const base64 = (text: string): string => Buffer.from(text).toString('base64url');

test('signs the kubeconfig with a detached JWS, removes old signatures, and signs again after a change', async () => {
  const bench = await run(bootstrapSigner, [info({ kubeconfig: 'old', 'jws-kubeconfig-gone12': 'x' }), tokenSecret('abcdef')]);
  await bench.patch(ID, { data: { kubeconfig: 'new' } });
  const head = base64('{"alg":"HS256","kid":"abcdef"}');
  const signature = createHmac('sha256', '0123456789abcdef')
    .update(`${head}.${base64('new')}`)
    .digest('base64url');
  expect(dataOf(bench)).toEqual({ kubeconfig: 'new', 'jws-kubeconfig-abcdef': `${head}..${signature}` });
  expect(bench.writes).toHaveLength(2);
});

test.each([
  [{ expiration: timeAt(1) }, ['kubeconfig', 'jws-kubeconfig-abcdef']],
  [{ expiration: timeAt(0) }, ['kubeconfig']],
  [{ 'usage-bootstrap-signing': 'false' }, ['kubeconfig']],
])('a new token with %j leaves the keys %j', async (fields, expected) => {
  const bench = await run(bootstrapSigner, [info({ kubeconfig: 'content' })]);
  await bench.put(tokenSecret('abcdef', fields));
  expect(Object.keys(dataOf(bench))).toEqual(expected);
});

test.each([
  ['cluster-info', []],
  ['a kubeconfig', [info({})]],
])('does nothing without %s', async (_, objects) => {
  const bench = await run(bootstrapSigner, [...objects, tokenSecret('abcdef')]);
  expect([bench.writes, bench.logs.error]).toEqual([[], []]);
});

test.each([
  ['Conflict', retriedAfter(20)],
  ['Forbidden', LOGGED],
] as const)('an update that fails with %s is %s', async (reason, expected) => {
  const bench = new Bench([info({ kubeconfig: 'content' }), tokenSecret('abcdef')]);
  expect(await reactionTo(reason, 'update', bootstrapSigner, bench)).toBe(expected);
});
