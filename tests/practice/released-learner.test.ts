/** A learner whose lessons, tasks and exams ran on the lenient clusters of version 1.1.0 finds all of them, and can finish them. */
// @covers src/lessons
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { examScore } from '#lessons';
import { FakeDevice } from '../lessons/fake-device.ts';
import { visit } from '../lessons/visit.ts';

interface Stored extends Pick<FakeDevice, 'texts' | 'values'> {
  readonly leftAtMs: number;
  readonly files: Record<string, string>;
}

const json = brotliDecompressSync(readFileSync('tests/fixtures/old-data/1.1.0-learner.json.br')).toString();
const stored = JSON.parse(json, (_, value) => (value?.$map ? new Map(value.$map) : value?.$set ? new Set(value.$set) : value)) as Stored;

async function comeBack() {
  const storage = new FakeDevice();
  for (const [key, text] of stored.texts) storage.texts.set(key, text);
  for (const [key, value] of stored.values) storage.values.set(key, value);
  const device = { storage, keepsAttempts: true, nowMs: stored.leftAtMs + 60_000, files: stored.files };
  const { lab, settle, course: loaded } = await visit(device, undefined, false);
  onTestFinished(() => lab.close());
  await lab.lessons.list();
  const course = loaded();
  const run = async (line: string) => (await settle(lab.run(line))).stdout;
  async function expectResumed(version: string): Promise<void> {
    expect(course.attempts.current).toMatchObject({ status: 'kept', subject: { isResumed: true, loss: undefined } });
    expect([lab.spec.kubernetesVersion, 'keepsRemoved' in lab.spec, await run('cat note.txt')]).toEqual([version, false, 'homework\n']);
  }
  const solveTask = () => settle(course.practice.present!.session.play(course.practice.present!.task.solutions[0]!));
  return { lab, settle, course, storage, run, expectResumed, solveTask };
}

test('the finished lesson, the grades and the finished exam are there', async () => {
  const { progress, exam } = (await comeBack()).course;
  const [before] = Object.values(JSON.parse(stored.texts.get('tabernetes-exams')!).exams) as typeof exam.results;
  expect(progress.problem).toBe('');
  expect(progress.all.lessons.get('who-makes-the-pods')?.isDone).toBe(true);
  expect(progress.all.tasks.get('deployment-with-probe')).toMatchObject({ attempts: 1, best: { points: 0, of: 5 } });
  expect(exam.results.map(examScore)).toEqual([examScore(before!)]);
  expect(exam.results[0]!.items[0]).toMatchObject({ points: 6, grade: before!.items[0]!.grade, kubernetesVersion: '1.35' });
  expect(JSON.stringify(exam.results)).not.toContain('keepsRemoved');
});

test('the lesson continues in the middle of its step, and can be finished', async () => {
  const { settle, course, run, expectResumed } = await comeBack();
  await settle(course.resume('what-is-in-the-store'));
  await expectResumed('1.35');
  const { lesson, session } = course.present!;
  expect([session.state.step, session.state.checks.map(({ passed }) => passed)]).toEqual([1, [true, false]]);
  await run('source ~/etcdctl.env && etcdctl get /registry/configmaps/default/look -w fields');
  expect(session.state.step).toBe(2);
  while (session.state.step < lesson.steps.length) await settle(session.solve());
  expect(course.progress.all.lessons.get(lesson.id)?.isDone).toBe(true);
});

test("a teacher's lesson that names no version continues on 1.33", async () => {
  const { settle, course, expectResumed } = await comeBack();
  await settle(course.resume('own.md'));
  await expectResumed('1.33');
});

test.each([
  ['deployment-with-probe', '1.35'],
  ['task.md', '1.33'],
])('the attempt at %s continues on %s, and can get full points', async (id, version) => {
  const { settle, course, expectResumed, solveTask } = await comeBack();
  await settle(course.practice.resume(id));
  await expectResumed(version);
  expect(course.practice.present).toMatchObject({ seed: 1, hints: 1, grade: { points: 0 } });
  await solveTask();
  await settle(course.practice.grade());
  expect(course.progress.all.tasks.get(id)).toMatchObject({ first: { points: 0 }, best: { points: 5, of: 5 } });
});

test('the running exam continues on its version, also in a task that was never opened, and its earlier work is graded', async () => {
  const { lab, settle, course, storage, run, solveTask } = await comeBack();
  const { exam } = course;
  await settle(exam.resume());
  expect([exam.failure, exam.leftMs, exam.running!.items[0]!.isFlagged]).toEqual(['', 19 * 60_000, true]);
  expect([lab.spec.kubernetesVersion, await run('cat answer.txt')]).toEqual(['1.35', 'second\n']);
  expect(storage.texts.get('running')).toMatch(/^\{"format":4,(?!.*keepsRemoved)/);
  await solveTask();
  await settle(exam.go(2));
  expect(await run('kubectl version')).toContain('Server Version: v1.35.');
  await solveTask();
  await settle(exam.end());
  expect(exam.results).toHaveLength(2);
  expect(exam.results[0]!.items.map(({ points, of }) => points! / of)).toEqual([1, 1, 1, 0]);
});
