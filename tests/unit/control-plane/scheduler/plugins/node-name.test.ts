import { expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { feasible, rejection, requeues } from './fixtures.ts';
import { info, pod } from '../world.ts';

it('rejects every node but the one that a pod names', () => {
  expect(rejection(pod({ nodeName: 'b' }), info(nodeOf('a')))).toBe(
    "0/1 nodes are available: 1 node(s) didn't match the requested node name.",
  );
  expect(feasible(pod({ nodeName: 'b' }), info(nodeOf('a')), info(nodeOf('b')))).toBe('b');
});

it.each([
  [undefined, true],
  ['a', true],
  ['b', false],
])('a new node a requeues a pod that names %s: %s', (nodeName, expected) => {
  expect(requeues('NodeName', pod({ nodeName }), 'Node/Add', nodeOf('a'))).toBe(expected);
});
