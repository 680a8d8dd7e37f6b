/** Newer schedulers don't name taints, and the page still explains them. */
import { expect, test } from 'vitest';
import { explainScheduling } from '../../../src/ui/model/failures/scheduling.ts';

const nodes = ['node-role.kubernetes.io/control-plane', 'team', 'tolerated'].map((key) => ({
  metadata: { name: key },
  spec: { taints: [{ key, effect: 'NoSchedule' }] },
}));
const message =
  '0/3 nodes are available: 2 node(s) had untolerated taint(s), 1 Insufficient cpu. no new claims to deallocate, preemption: none.';
const pod = {
  metadata: { name: 'web' },
  spec: { containers: [], tolerations: [{ key: 'tolerated', operator: 'Exists' }] },
  status: { conditions: [{ type: 'PodScheduled', status: 'False', message } as const] },
};

test('the nodes say which taint it is, unless they have changed since', () => {
  const [text] = explainScheduling(pod, nodes);
  expect(text).toMatch(/the taint `team` on 1 node.*cpu/i);
  expect(text).not.toMatch(/control plane/i);
  expect(explainScheduling(pod, nodes.slice(1))[0]).toContain('a taint on 2 nodes');
});
