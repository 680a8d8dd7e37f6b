/** The lesson on etcd's leader election, played by a learner who has powered off one node too many. */
// @covers src/lessons
import { lessonOf } from '#lessons';
import { expect, it, onTestFinished } from 'vitest';
import { beginLesson, closeLearner, passedChecks, solveUntil } from './player.ts';

it('accepts any write after an election that came too late for the button’s loop', async () => {
  const learner = await beginLesson((await lessonOf('kill-the-etcd-leader'))!);
  onTestFinished(() => closeLearner(learner));
  const { session, student, settle } = learner;
  await solveUntil(learner, 1);
  const machines = await student.settle(student.lab.machines.list());
  const follower = machines.find(({ components }) => components.some(({ raft }) => raft?.role === 'follower'))!.name;
  await student.powerOff(follower);
  await student.simulation.run(5_000);
  await settle(session.play([{ do: 'act' }]), 'the button');
  await student.simulation.run(45_000);
  expect(passedChecks(learner)).toEqual([]);

  await student.powerOn(follower);
  await student.sh('until kubectl create configmap mine; do sleep 1; done');
  await student.simulation.run(5_000);
  expect(session.state.passed[1]).toMatchObject({ isDisturbed: true });
});
