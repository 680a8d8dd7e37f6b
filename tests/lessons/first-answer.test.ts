/** In "Find the fault", only the first answer counts, whatever the learner does afterward. */
// @covers src/lessons
import { FIND_THE_FAULT, lessonOf } from '#lessons';
import { expect, test } from 'vitest';
import { visit, type Visit } from './visit.ts';

const seed = (await lessonOf(FIND_THE_FAULT))!.variant!.ids.indexOf('taint');

async function finish({ course, settle }: Visit): Promise<void> {
  const { session } = course().present!;
  while (session.state.phase === 'working') await settle(session.solve());
}

test('right first answers solve the fault', async () => {
  const learner = await visit({ nowMs: seed });
  await learner.settle(learner.lab.lessons.open(FIND_THE_FAULT));
  await finish(learner);
  expect([...learner.course().progress.all.faults]).toEqual([['taint', { isSolved: true }]]);
  learner.lab.close();
});

test('a wrong answer still counts after a reset and a reload', async () => {
  const device = { nowMs: seed };
  const first = await visit(device);
  await first.settle(first.lab.lessons.open(FIND_THE_FAULT));
  await first.settle(first.course().present!.session.solve());
  await first.settle(first.lab.lessons.guess('etcd'));
  await first.settle(first.lab.lessons.resetStep());
  first.lab.close();

  const second = await visit(device);
  await second.settle(second.lab.lessons.open(FIND_THE_FAULT));
  await finish(second);
  expect(second.passed()![1]).toMatchObject({ tries: 2, outcomes: [{ isRight: false }] });
  expect([...second.course().progress.all.faults]).toEqual([['taint', { isSolved: false }]]);
  second.lab.close();
});
