/** Which faults the coach leaves to the learner. */
import { readLesson } from '#lessons';
import { expect, test } from 'vitest';
import { intends, intentOf, outagesOf } from '../../../../../src/lessons/engine/coach/machines.ts';

test.each([
  ['Stop a member.', 'all'],
  ['Stop etcd-3.', ['etcd-3']],
])('the task "%s" allows any fault on %j', (text, free) => {
  const solution = '~~~solution\n- { fault: power-off, machine: etcd-3 }\n~~~\n';
  const step = readLesson(`---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n${text}\n${solution}`, 'own.md').steps[0]!;
  expect([step, { ...step, setup: [] }].map((each) => intentOf(each, String).free)).toEqual([[], free]);
});

test.each([
  ['a', []],
  ['b', ['b', 'b']],
])('in a step that isolates a, isolating %s is reported for %j', (cut, reported) => {
  const text = '---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\nCut it.\n~~~solution\n- { fault: isolate, machine: a }\n~~~\n';
  const intent = intentOf(readLesson(text, 'own.md').steps[0]!, String);
  const link = (from: string, to: string) => ({ kind: 'link', from, to, fault: { down: true } }) as const;
  const faults = ['a', 'b', 'c'].flatMap((other) => (other === cut ? [] : [link(other, cut), link(cut, other)]));
  expect(outagesOf([], faults).flatMap((each) => (intends(intent, each) ? [] : each.machine))).toEqual(reported);
});

test("a step that stops the kubelet doesn't ask for stopping containerd", () => {
  const text = '---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\nStop it.\n~~~solution\n- ssh a systemctl stop kubelet\n~~~\n';
  expect(intentOf(readLesson(text, 'own.md').steps[0]!, String).components).toEqual(['kubelet']);
});
