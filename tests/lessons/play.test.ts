// @covers src/lessons
import { lessonOf } from '#lessons';
import { expect, it, onTestFinished } from 'vitest';
import { beginLesson, closeLearner } from './player.ts';

it("thaws a component that isn't running without an error, but can't freeze it", async () => {
  const lesson = (await lessonOf('lose-quorum'))!;
  const learner = await beginLesson(lesson);
  onTestFinished(() => closeLearner(learner));
  const { session, student } = learner;
  const place = { name: 'freeze', machine: ['worker-1'], component: 'etcd' };
  await expect(student.settle(session.play([{ do: 'end', ...place }]))).resolves.toBeUndefined();
  await expect(student.settle(session.play([{ do: 'fault', ...place }]))).rejects.toThrow('no component "etcd"');
});
