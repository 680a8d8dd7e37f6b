import { expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { feasible, rejection, requeues } from './fixtures.ts';
import { info, pod } from '../world.ts';

const cordoned = nodeOf('a', { unschedulable: true });
const tolerant = pod({ tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }] });

it('rejects a cordoned node, unless the pod tolerates that', () => {
  expect(rejection(pod(), info(cordoned))).toBe('0/1 nodes are available: 1 node(s) were unschedulable.');
  expect(feasible(tolerant, info(cordoned))).toBe('a');
});

it('requeues a pod after an uncordon or a new toleration', () => {
  expect([nodeOf('a'), cordoned].map((node) => requeues('NodeUnschedulable', pod(), 'Node/Update', node))).toEqual([true, false]);
  expect([tolerant, pod()].map((given) => requeues('NodeUnschedulable', given, 'Pod/Update', given))).toEqual([true, false]);
});
