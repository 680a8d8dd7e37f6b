import { expect, test } from 'vitest';
import { rootCaCertificatePublisher as publisher } from '../../../../src/control-plane/controllers/root-ca-certificate-publisher.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const ID = 'configmaps team/kube-root-ca.crt';
const team = objectOf('Namespace', 'team');

test('publishes the CA in active namespaces, and again after the ConfigMap is deleted', async () => {
  const bench = await run(publisher, [team, objectOf('Namespace', 'old', { status: { phase: 'Terminating' } })]);
  await bench.remove(ID);
  expect(bench.writes).toEqual([`create ${ID}`, `create ${ID}`]);
  expect([bench.get(ID), bench.logs.error]).toMatchObject([{ data: { 'ca.crt': 'CA' } }, []]);
});

test.each([
  ['another CA', { data: { 'ca.crt': 'other' } }],
  ['an extra key', { data: { extra: 'x' } }],
  ['a removed description', { metadata: { annotations: null } }],
])('reverts %s', async (_, patch) => {
  const bench = await run(publisher, [team]);
  const published = bench.get(ID)!;
  await bench.patch(ID, patch);
  expect(bench.get(ID)).toEqual({ ...published, metadata: { ...published.metadata, resourceVersion: '4' } });
});

test('publishes nothing without a CA', async () => {
  expect((await run(publisher, [team], { settings: { rootCa: '' } })).writes).toEqual([]);
});

test.each([
  ['AlreadyExists', DROPPED],
  ['Forbidden', LOGGED],
] as const)('a create that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'create', publisher, new Bench([team]))).toBe(expected);
});
