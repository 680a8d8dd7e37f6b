import { expect, test } from 'vitest';
import { schedulerVerdictOf } from '#rules';

const verdictOf = (message?: string) => schedulerVerdictOf({ status: { conditions: [{ type: 'PodScheduled', message }] } });

test.each([
  [undefined, []],
  ['0/3 nodes are available: 1 Too many pods, 2 Insufficient nvidia.com/gpu.', ['insufficient pods', 'insufficient nvidia.com/gpu']],
  ['0/1 nodes are available: 1 node(s) had untolerated taint {anti-affinity: a}. no new claims to deallocate, preemption: a', ['taint']],
  ['0/1 nodes are available: persistentvolumeclaim "anti-affinity" not found. preemption: a', ['claimMissing anti-affinity']],
  ["0/2 nodes are available: 1 node(s) didn't match pod affinity rules, 1 node(s) were unschedulable.", ['affinity', 'other']],
  ['no nodes available to schedule pods', ['noNodes']],
])('reads %s', (message, reasons) => {
  expect(verdictOf(message).reasons.map(({ type, name }) => `${type} ${name}`.trim())).toEqual(reasons);
});

test("preemption's reasons aren't the pod's", () => {
  const preemption = '0/1 nodes are available: 1 Insufficient memory.';
  expect(verdictOf(`0/1 nodes are available: 1 Insufficient cpu. preemption: ${preemption}`)).toEqual({
    reasons: [{ type: 'insufficient', name: 'cpu' }],
    preemption,
  });
});
