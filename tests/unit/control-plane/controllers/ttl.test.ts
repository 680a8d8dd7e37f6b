import { expect, test } from 'vitest';
import { ttlController, ttlStep } from '../../../../src/control-plane/controllers/ttl.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

const ttl = (seconds: string) => ({ annotations: { 'node.alpha.kubernetes.io/ttl': seconds } });

test('the TTL grows above a range, and shrinks only 10% below it', () => {
  expect([1, 100, 101, 600].map((nodes) => ttlStep(nodes, 0))).toEqual([0, 0, 1, 2]);
  expect([95, 90, 89].map((nodes) => ttlStep(nodes, 1))).toEqual([1, 1, 0]);
});

test('annotates only the nodes whose TTL is wrong for the size of the cluster', async () => {
  const others = Array.from({ length: 100 }, (_, at) => objectOf('Node', `node-${at}`, {}, ttl('15')));
  const bench = await run(ttlController, [objectOf('Node', 'a', {}, ttl('0')), ...others]);
  await bench.remove('nodes node-0');
  expect([bench.writes, bench.logs.error]).toEqual([['patch nodes a'], []]);
  expect(bench.get('nodes a')?.metadata).toMatchObject(ttl('15'));
});

test.each([
  ['NotFound', DROPPED],
  ['Forbidden', LOGGED],
] as const)('a patch that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'patch', ttlController, new Bench([objectOf('Node', 'a')]))).toBe(expected);
});
