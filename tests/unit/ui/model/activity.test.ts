// @covers src/ui/i18n/en/work.ts
import { expect, test } from 'vitest';
import { describeSpan, schedulingDecisionOf } from '../../../../src/ui/model/activity.ts';
import { shown, span } from './spans.ts';

test('the scheduler tells where a pod went, and why nowhere else', () => {
  const decision = {
    node: 'w-1',
    scores: [{ name: 'w-1', total: 9 }],
    rejected: { 'cp-1': { plugin: 'TaintToleration', reasons: ['taint'] } },
  };
  const placed = {
    'k8s.pod.uid': 'u',
    'k8s.pod.name': 'web',
    'k8s.namespace.name': 'default',
    'scheduler.decision': JSON.stringify(decision),
  };
  const work = shown(span('kube-scheduler', 'schedule', placed));
  expect(schedulingDecisionOf(work.decisions.get('u'))).toEqual(decision);
  expect(work.spans.get('cp-1/kube-scheduler')?.map(describeSpan)).toEqual([{ text: 'scheduled default/web on w-1', who: '' }]);
  work.clear();
  expect([work.decisions.size, work.spans.size]).toEqual([0, 0]);
});
