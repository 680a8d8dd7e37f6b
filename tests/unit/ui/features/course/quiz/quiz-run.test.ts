import { expect, test, vi } from 'vitest';
import type { Course } from '#lessons';
import { QuizRun } from '../../../../../../src/ui/features/course/quiz/quiz-run.svelte.ts';
import { FakeDevice } from '../../../../../lessons/fake-device.ts';

function learner() {
  const progress = new FakeDevice().progress();
  const miss = vi.fn();
  const open = () => new QuizRun('nodes', () => ({ progress, review: { miss, nowMs: () => 0 } as unknown as Course['review'] }));
  return { open, miss, result: () => progress.all.quizzes.get('nodes') };
}

async function answer(run: QuizRun, choices: readonly string[]): Promise<void> {
  for (const choice of choices) {
    await run.check(choice);
    run.next();
  }
}

test('a quiz continues where it was left, counts one answer per question, and has a score only at its end', async () => {
  const { open, miss, result } = learner();
  await open().check('cni');
  await answer(open(), ['cri', 'kubelet', 'minutes', 'rules', 'names', 'metrics-server']);
  expect([open().at, result()?.best]).toEqual([6, undefined]);
  await answer(open(), ['cloud']);
  expect(result()?.best).toEqual({ right: 6, questions: 7 });
  expect(open().missed.map(({ id }) => id)).toEqual(['runtime-interface']);
  expect(miss.mock.calls).toEqual([['quiz/runtime-interface']]);
});

test('another try starts without answers, moves the choices, and keeps the first answers for the teacher', async () => {
  const { open, result } = learner();
  const run = open();
  const choices = () => run.choicesOf(run.questions[0]!).map(([id]) => id);
  expect(choices()).toEqual(['cni', 'csi', 'cri', 'docker']);
  await answer(run, ['cni', 'kubelet']);
  run.restart();
  expect([run.at, run.answerTo(run.questions[1]!), choices()]).toEqual([0, undefined, ['csi', 'cri', 'docker', 'cni']]);
  await answer(run, ['cri']);
  expect(result()?.first['runtime-interface']).toEqual({ choice: 'cni', isRight: false });
});
