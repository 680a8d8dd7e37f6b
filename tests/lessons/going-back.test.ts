/** A session follows its cluster back to a snapshot, and forward again. */
// @covers src/lessons
// @covers src/lessons/engine/history.ts
import { lessonHeads, lessonOf, readLesson, type Lesson } from '#lessons';
import { expect, it, onTestFinished } from 'vitest';
import { sampleOf } from '../sample.ts';
import { beginLesson, closeLearner, passedChecks, type Learner } from './player.ts';

/** Lab time in which a check that a restore has disturbed would tick. */
const LOOK_MS = 6_000;

async function learnerIn(lesson: Lesson): Promise<Learner> {
  const learner = await beginLesson(lesson);
  onTestFinished(() => closeLearner(learner));
  return learner;
}

const ids = sampleOf(await lessonHeads()).map(({ id }) => id);

it.for(ids)('each step of %s can be undone, and then has to be passed again', async (id) => {
  const learner = await learnerIn((await lessonOf(id))!);
  const { session, student, settle } = learner;
  for (const [at, { title }] of session.lesson.steps.entries()) {
    await settle(session.solve(), title);
    expect(await student.settle(session.reopen(at))).toBe(true);
    await student.simulation.run(LOOK_MS);
    expect(session.state, title).toMatchObject({ phase: 'working', step: at, hasActed: false });
    expect(
      session.state.checks.filter(({ passed, isSpoiled }) => passed || isSpoiled),
      title,
    ).toEqual([]);
    await settle(session.solve(), `${title}, again`);
  }
  expect(session.state.phase).toBe('finished');
});

const LESSON = readLesson(
  `---
id: back
title: Back
minutes: 1
cluster: { controlPlanes: 3, workers: 1 }
---
## Two of them
~~~guess
choices: { one: One, two: Two }
truth: two
~~~
~~~act
says: Wait and create
do: [{ wait: 1m }, kubectl create configmap late]
~~~
~~~checks
first:
  says: One exists
  when: configmaps.exists(c, c.metadata.name == "a")
calm:
  says: Both were created, and nothing else has happened
  when: commands.filter(c, c.command.startsWith("create")).size() == 2
  never: >-
    etcd.term != before.etcd.term || etcd.led.size() > 0 || etcd.served.size() > 1 || gone.size() > 0 || looks.size() > 0
      || machines.exists(m, m.state != "running") || configmaps.size() == 0 || seconds < 0.0
~~~`,
  'back.md',
);

it('a restore brings back the answer, the passed checks and the history, and so does the way forward', async () => {
  const learner = await learnerIn(LESSON);
  const { session, student } = learner;
  const { snapshots } = student.lab;
  const take = async (): Promise<string> => (await student.settle(snapshots.take())).id;
  const restore = (id: string): Promise<void> => student.settle(snapshots.restore(id)).then(() => student.simulation.run(LOOK_MS));
  await session.guess('one');
  await student.sh('kubectl create configmap a && sleep 1');
  const half = await take();
  await session.guess('two');
  await student.sh('sleep 1 && kubectl create configmap b && sleep 1');
  const whole = await take();
  expect(session.state.phase).toBe('finished');

  await restore(half);
  expect(session.state).toMatchObject({
    phase: 'working',
    step: 0,
    answer: 'one',
    checks: [{ passed: true }, { passed: false, isSpoiled: false }],
  });
  await restore(whole);
  expect(session.state).toMatchObject({ phase: 'finished', passed: [{ answer: 'two' }] });
  await restore(half);
  await student.sh('kubectl create configmap c && sleep 1');
  expect(session.state).toMatchObject({ phase: 'finished', passed: [{ answer: 'one' }] });

  await student.settle(session.reopen(0));
  await student.simulation.run(LOOK_MS);
  expect([passedChecks(learner), session.state.answer]).toEqual([[], undefined]);
  await student.powerOff('worker-1');
  await student.simulation.run(1_000);
  expect(session.state.checks[1]?.isSpoiled, 'what the learner does still counts').toBe(true);
});

it("a restore ends the button's work, and the button can be pressed again", async () => {
  const { session, student, settle } = await learnerIn(LESSON);
  const acting = session.act();
  await student.simulation.run(5_000);
  const [start, button] = session.collectSnapshots();
  expect([start?.before, button?.before]).toEqual(['step', 'button']);
  await settle(Promise.all([student.lab.snapshots.restore(button!.info.id), acting]), 'the restore');
  expect(session.state).toMatchObject({ isActing: false, hasActed: false });
  await student.simulation.run(70_000);
  expect(await student.sh('kubectl get configmaps -o name')).not.toContain('late');
  await settle(session.act(), 'the button');
  expect(await student.sh('kubectl get configmaps -o name')).toContain('late');

  await student.lab.snapshots.remove(start!.info.id);
  expect(await session.reopen(0)).toBe(false);
});
