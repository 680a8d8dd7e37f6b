/** A resumed cluster is ready before all of its control plane is, so a lesson waits for the rest. */
// @covers src/lessons/engine/set-up.ts
import { readLesson } from '#lessons';
import { expect, onTestFinished, test } from 'vitest';
import { LessonSession } from '../../../../src/lessons/engine/session.ts';
import { resumedCluster } from '../../student.ts';

const LESSON = readLesson('---\nid: test\ntitle: Test\nminutes: 1\n---\n## Step', 'test.md');

test("a lesson doesn't begin while an API server is still starting", async () => {
  const student = await resumedCluster('late API server', { topology: 'external', controlPlanes: 3, workers: 0 });
  const { lab, settle } = student;
  const lastServer = async () => {
    const { components } = (await settle(lab.machines.list())).find(({ name }) => name === 'control-plane-3')!;
    return components.find(({ name }) => name === 'kube-apiserver')?.state;
  };
  await settle(lab.machines.restart('control-plane-3'));
  expect(await lastServer()).not.toBe('running');
  const session = new LessonSession({ lab, lesson: LESSON, schedule: queueMicrotask, onChange: () => undefined });
  onTestFinished(() => session.close());
  await settle(session.begin());
  expect(await lastServer()).toBe('running');
});
