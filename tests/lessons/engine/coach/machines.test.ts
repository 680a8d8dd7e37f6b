/** Which faults the coach leaves to the learner. */
import { readLesson } from '#lessons';
import { expect, test } from 'vitest';
import { intends, intentOf } from '../../../../src/lessons/engine/coach/machines.ts';

test.each([
  ['Stop a member.', 'all'],
  ['Stop etcd-3.', ['etcd-3']],
])('the task "%s" allows any fault on %j', (text, free) => {
  const solution = '~~~solution\n- { fault: power-off, machine: etcd-3 }\n~~~\n';
  const step = readLesson(`---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n${text}\n${solution}`, 'own.md').steps[0]!;
  expect([step, { ...step, setup: [] }].map((each) => intentOf(each, String).free)).toEqual([[], free]);
  expect(intends(intentOf(step, String), { key: 'etcd-3/kubelet', machine: 'etcd-3', component: 'kubelet', state: 'stopped' })).toBe(true);
});
