/** Declares a test for each way in which `tabernetes check` plays a lesson, and adds the terminal's screen and a learner's mistakes. */
import { allSteps, commandsIn, lessonOf, marksOf, type Command, type Lesson } from '#lessons';
import { afterAll, describe, expect, it } from 'vitest';
import { LessonTrials, playThrough } from '../../src/authoring/check/lessons/lesson-trials.ts';
import { followText, type CommandRun } from '../../src/authoring/check/lessons/run-buttons.ts';
import { isInSample, isSampled } from '../simulation/sample.ts';
import { TypedSolution } from '../terminal/typed-solution.ts';
import { beginLesson, failOnFinding, closeLearner } from './player.ts';
import { testMistakes } from './mistakes.ts';

/** Returns the commands whose output has a proof line. */
export const markedCommands = ({ steps }: Lesson): Command[] =>
  steps.flatMap(({ text }) => commandsIn(text)).filter(({ output }) => marksOf(output).length > 0);

export async function followLesson(lesson: Lesson): Promise<CommandRun[]> {
  const learner = await beginLesson(lesson);
  const runs: CommandRun[] = [];
  await followText(learner, { onFinding: failOnFinding, onRan: (ran) => runs.push(ran) }).finally(() => closeLearner(learner));
  return runs;
}

function testSolutionsAndTricks(lesson: Lesson): void {
  const trials = new LessonTrials(lesson, () => beginLesson(lesson));
  afterAll(() => trials.close());

  it('can be passed with the typed model solution, shows its output, and passes no step by itself', async () => {
    const typed = new TypedSolution();
    const learner = await trials.restart(() => beginLesson(lesson, lesson.id, typed.labOf));
    await playThrough(learner, failOnFinding);
    expect(learner.session.state).toMatchObject({ phase: 'finished', yourTurn: lesson.yourTurn ? 'passed' : 'none' });
    const problems = await typed.problems();
    const hasCommands = allSteps(lesson).some(({ solutions }) => solutions[0]?.some((play) => play.do === 'run'));
    if (hasCommands) expect(problems).toEqual([]);
  });
  if (!isInSample(lesson.id, 6)) return;
  for (const { name, run } of trials.tricksAndOtherSolutions) it(name, () => run(failOnFinding));
}

/** The tests of one lesson. */
export async function testLesson(id: string): Promise<void> {
  const lesson = (await lessonOf(id))!;
  describe('solutions and tricks', () => testSolutionsAndTricks(lesson));
  // In the full suite, `tests/page/ui/features/course/steps/marks-in-view.test.ts` follows a sample of these, because it needs their output.
  const isFollowedThere = isSampled && markedCommands(lesson).length > 0;
  // A lesson with variants leaves the commands to the learner, so its text alone doesn't pass it.
  if (!lesson.variant && !isFollowedThere) it('shows each proof line to a learner who follows its text', () => followLesson(lesson));
  testMistakes(lesson);
}
