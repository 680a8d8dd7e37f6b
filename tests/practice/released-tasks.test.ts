/** Task attempts that version 1.1.0 stored are graded by today's checks, and no grade claims what it couldn't test. */
// @covers src/lessons
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { decodeSnapshot } from '#lab';
import { isOfCurrentChecks, taskOf } from '#lessons';
import { readExpression } from '../../src/lessons/engine/file/expressions.ts';
import type { TaskCheck } from '../../src/lessons/engine/file/task.ts';
import { visit } from '../lessons/visit.ts';
import { withAttempt } from './attempts.ts';

const json = brotliDecompressSync(readFileSync('tests/fixtures/old-data/1.1.0-tasks.json.br')).toString();
const bodies = JSON.parse(json, (_, value) => (value?.$map ? new Map(value.$map) : value?.$set ? new Set(value.$set) : value));

const checkOf = (id: string, when: string, points = 0): TaskCheck => ({
  id,
  says: [{ kind: 'text', text: [id] }],
  when: readExpression(when, { file: id, line: 1 }),
  points,
  penalty: points ? 0 : 2,
});

/** Grades a stored attempt as an exam does, with further checks. */
async function gradeStored(id: string, more: TaskCheck[] = []) {
  const { lab, settle, course } = await visit({}, undefined, false);
  onTestFinished(() => lab.close());
  await lab.lessons.list();
  const task = (await taskOf(id))!;
  const { snapshot, state } = structuredClone(bodies[id]);
  const stored = { snapshot: decodeSnapshot(snapshot), state };
  return settle(course().practice.gradeSaved({ ...task, checks: [...task.checks, ...more] }, 0, stored));
}

test.each(Object.keys(bodies))('the solved attempt at %s still gets full points', async (id) => {
  const { points, of, checks } = await gradeStored(id);
  expect(checks.filter(({ passed }) => !passed)).toEqual([]);
  expect(points).toBe(of);
});

test('a stored grade is not shown under the labels of newer checks', async () => {
  const id = 'drain-within-a-budget';
  const task = (await taskOf(id, 'de'))!;
  expect([bodies[id].state.grade, await gradeStored(id)].map((grade) => isOfCurrentChecks(grade, task))).toEqual([false, true]);
});

test('a comparison with a kind that was not recorded costs nothing and is not claimed, and the rest of its check applies', async () => {
  const unchanged = 'limitranges.size() == before.limitranges.size()';
  const { checks } = await gradeStored('drain-within-a-budget', [
    checkOf('guard', unchanged),
    checkOf('met', `${unchanged} && nodes.size() == 3`, 1),
    checkOf('missed', `${unchanged} && nodes.size() == 4`, 1),
  ]);
  expect(checks.slice(-5, -1).map(({ id, points, unchecked, found }) => [id, points, unchecked, found])).toEqual([
    ['budget', 0, undefined, undefined],
    ['guard', 0, 'no-baseline', undefined],
    ['met', 1, 'no-baseline', undefined],
    ['missed', 0, undefined, '3 (number of nodes)'],
  ]);
});

test('with the API server down, only the checks that need it say so', async () => {
  await withAttempt((await taskOf('restore-last-nights-backup'))!, async ({ session, student }) => {
    await student.sh('ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 30');
    const probing = (id: string, line: string, when: string, points = 0) => ({ ...checkOf(id, when, points), probe: [line] });
    const more = [
      probing('kubectl', 'kubectl get pods | wc -l', 'printed.out == "2"', 1),
      probing('local', 'kubectl config view | wc -l; ls missing', 'printed.code == 0', 1),
      probing('guard', 'kubectl get secrets -o name', 'printed.out == ""'),
    ];
    const { checks, details } = await student.settle(
      session.grade({ ...session.task, checks: [...session.task.checks, ...more] }),
      600_000,
    );
    expect(checks.filter(({ id }) => details?.[id]?.lacksApi).map(({ id, found }) => [id, found])).toEqual([
      ['restored', 'requests to the API server fail'],
      ['kubectl', 'requests to the API server fail'],
    ]);
    expect(checks.find(({ id }) => id === 'guard')).toMatchObject({ passed: true, unchecked: 'no-api' });
  });
});
