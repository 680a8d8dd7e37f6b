/** What is tested of every lesson: it can be passed in each way that its file names, its checks are open before, and a trick does not pass. */
import { lessonOf, type Lesson } from '#lessons';
import { afterAll, describe, expect, it } from 'vitest';
import { allSteps } from '../../src/lessons/engine/file/lesson.ts';
import { isSampled } from '../simulation/sample.ts';
import { TypedSolution } from '../terminal/typed-solution.ts';
import { beginLesson, leave, passedChecks, solveUntil, type Learner } from './player.ts';
import { testMistakes } from './mistakes.ts';
import { followText, markedCommands, type Ran } from './run-buttons.ts';

/** Lab time in which a check that is true by itself would tick. */
const LOOK_MS = 5_000;
/** Lab time after a trick. */
const TRICK_MS = 15_000;

/** Passes every step, and checks that none passes by itself. */
export async function playThrough(learner: Learner): Promise<void> {
  const { session, student, settle } = learner;
  const { lesson } = session;
  while (session.state.phase === 'working') {
    const at = session.state.step;
    const step = lesson.steps[at]!;
    await student.simulation.run(LOOK_MS);
    expect(passedChecks(learner), `"${step.title}": open before anything is done`).toEqual([]);
    await settle(session.solve(), `"${step.title}" is solved`);
    const empty = session.state.passed[at]!.outcomes.filter(({ truth }) => truth === '' || truth === 'NaN');
    expect(empty, `"${step.title}": each question has an answer`).toEqual([]);
  }
  expect(session.state.phase).toBe('finished');
  await solveYourTurn(learner);
}

async function solveYourTurn(learner: Learner, way = 0): Promise<void> {
  const { session, student, settle } = learner;
  if (!session.lesson.yourTurn) return;
  await settle(session.beginYourTurn(), 'the setup of "Your turn"');
  await student.simulation.run(LOOK_MS);
  expect(passedChecks(learner), '"Your turn": open before anything is done').toEqual([]);
  await settle(session.solve(session.lesson.yourTurn.solutions[way] ? way : 0), '"Your turn" is solved');
  expect(session.state.yourTurn).toBe('passed');
}

/** Clicks every Run button. Each command must do what the lesson says, and the coach must have nothing to object to. */
async function clickThrough(learner: Learner): Promise<Ran[]> {
  const { session } = learner;
  const runs: Ran[] = [];
  const problems: string[] = [];
  const noteAdvice = (): void => {
    const { advice, step } = session.state;
    if (advice && advice.kind !== 'idle') problems.push(`step ${step + 1}: the coach says ${JSON.stringify(advice)}`);
  };
  while (session.state.phase === 'working') {
    await followText(learner, (ran) => {
      runs.push(ran);
      if (ran.problem) problems.push(`${ran.line}: ${ran.problem}\n${ran.output}`);
      noteAdvice();
    });
    noteAdvice();
  }
  expect(problems).toEqual([]);
  expect(session.state.passed.filter(({ isDisturbed }) => isDisturbed)).toEqual([]);
  await solveYourTurn(learner);
  return runs;
}

export const followLesson = (lesson: Lesson): Promise<Ran[]> => withLearner(lesson, 0, clickThrough);

async function withLearner<T>(lesson: Lesson, step: number, play: (learner: Learner) => Promise<T>): Promise<T> {
  const learner = await beginLesson(lesson);
  try {
    await solveUntil(learner, step);
    return await play(learner);
  } finally {
    leave(learner);
  }
}

/** The tricks go from the last step to the first, so that each can start from the snapshot that the solution has left of its step. */
function testSolutionAndTricks(lesson: Lesson): void {
  let learner: Learner | undefined;
  afterAll(() => {
    if (learner) leave(learner);
    learner = undefined;
  });

  /** Replays the lesson if the step has no snapshot, as when a trick's test runs by itself. */
  async function learnerAt(step: number): Promise<Learner> {
    if (learner && (await learner.student.settle(learner.session.reopen(step)))) return learner;
    if (learner) leave(learner);
    learner = await beginLesson(lesson);
    await solveUntil(learner, step);
    return learner;
  }

  it('can be passed with the typed model solution, shows its output, and passes no step by itself', async () => {
    const typed = new TypedSolution();
    learner = await beginLesson(lesson, lesson.id, typed.labOf);
    await playThrough(learner);
    const problems = await typed.problems();
    const hasCommands = allSteps(lesson).some(({ solutions }) => solutions[0]?.some((play) => play.do === 'run'));
    if (hasCommands) expect(problems).toEqual([]);
  });
  for (const [at, { title, tricks }] of [...allSteps(lesson).entries()].reverse())
    for (const [index, trick] of tricks.entries())
      it(`"${title}" does not take trick ${index + 1}`, async () => {
        const { session, student, settle } = await learnerAt(at);
        await student.simulation.run(LOOK_MS);
        if (at === lesson.steps.length) expect(session.state.yourTurn).toBe('open');
        else expect(session.state).toMatchObject({ phase: 'working', step: at });
        await settle(session.play(trick), 'the trick');
        await student.simulation.run(TRICK_MS);
        expect(session.state.passed).toHaveLength(at);
        expect(session.state.yourTurn).not.toBe('passed');
      });
}

/** The tests of one lesson. */
export async function testLesson(id: string): Promise<void> {
  const lesson = (await lessonOf(id))!;
  describe('on one cluster', () => testSolutionAndTricks(lesson));
  // In the full suite, `tests/page/evidence.test.ts` follows these lessons, because it needs their output.
  const isFollowedThere = isSampled && markedCommands(lesson).length > 0;
  // A lesson with variants leaves the commands to the learner, so its text alone doesn't pass it.
  if (!lesson.variant && !isFollowedThere) it('shows each proof line to a learner who follows its text', () => followLesson(lesson));
  testMistakes(lesson);
  // One cluster for the second ways of all steps, one for their third.
  for (let way = 1; allSteps(lesson).some(({ solutions }) => solutions[way]); way++) {
    const steps = lesson.steps.slice(0, allSteps(lesson).findLastIndex(({ solutions }) => solutions[way]) + 1);
    it(`can be passed in another way, number ${way + 1}`, () =>
      withLearner(lesson, 0, async (learner) => {
        const { session, settle } = learner;
        for (const { title, solutions } of steps) await settle(session.solve(solutions[way] ? way : 0), title);
        expect(session.state.passed).toHaveLength(steps.length);
        expect(session.state.passed.filter(({ isDisturbed }) => isDisturbed)).toEqual([]);
        if (lesson.yourTurn?.solutions[way]) await solveYourTurn(learner, way);
      }));
  }
}
