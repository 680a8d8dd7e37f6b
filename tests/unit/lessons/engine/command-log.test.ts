/** Which runs the command log keeps. */
import { expect, test } from 'vitest';
import { lessonOf } from '#lessons';
import { runsIn, withRun, type CommandRun, type LoggedRun } from '../../../../src/lessons/engine/command-log.ts';

const lesson = (await lessonOf('tour-components'))!;
const RUN = {
  step: 1,
  index: 0,
  line: '',
  output: '',
  exitCode: 0,
  hasLoggedIn: false,
  mistiming: undefined,
  earlier: 'none',
  atMs: 0,
} as const;
const logOf = (runs: Partial<CommandRun>[]) => runs.reduce<LoggedRun[]>((log, run) => withRun(log, { ...RUN, ...run }, lesson), []);

test("a run replaces only the same command's earlier one", () => {
  expect(logOf([{ atMs: 1 }, { index: 1, atMs: 2 }, { step: 0, atMs: 3 }, { atMs: 4 }]).map(({ atMs }) => atMs)).toEqual([2, 3, 4]);
});

test.each([
  [101, 0, 100],
  [10, 20_000, 10],
  [11, 20_000, 10],
  [11, 500_000, 10],
])('of %i runs with %i characters each, it keeps the last %i', (count, length, kept) => {
  const log = logOf(Array.from({ length: count }, (_, index) => ({ index, output: 'x'.repeat(length) })));
  expect(log).toHaveLength(kept);
  expect(log.at(-1)!.index).toBe(count - 1);
});

test("a run doesn't count for another command that an author has put in its place", () => {
  const log = logOf([{ step: 0 }, { step: 1 }]);
  const changed = { ...lesson, steps: lesson.steps.with(1, lesson.steps[2]!) };
  expect(runsIn(lesson, log)).toEqual(log);
  expect(runsIn(changed, log)).toEqual([log[0]]);
});
