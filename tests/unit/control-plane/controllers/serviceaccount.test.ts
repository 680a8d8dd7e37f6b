import { expect, test } from 'vitest';
import { serviceAccountController } from '../../../../src/control-plane/controllers/serviceaccount.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const team = objectOf('Namespace', 'team');

test('creates the default ServiceAccount in active namespaces, and again after it is deleted', async () => {
  const bench = await run(serviceAccountController, [team, objectOf('Namespace', 'old', { status: { phase: 'Terminating' } })]);
  expect(bench.writes).toEqual(['create serviceaccounts team/default']);
  await bench.remove('serviceaccounts team/default');
  expect(bench.names('serviceaccounts')).toEqual(['default']);
});

test('creates nothing in a namespace that is gone', async () => {
  const bench = await run(serviceAccountController, [team]);
  await bench.remove('namespaces team');
  await bench.remove('serviceaccounts team/default');
  expect([bench.names('serviceaccounts'), bench.logs.error]).toEqual([[], []]);
});

test.each([
  ['AlreadyExists', DROPPED],
  ['Forbidden', LOGGED],
] as const)('a create that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'create', serviceAccountController, new Bench([team]))).toBe(expected);
});
