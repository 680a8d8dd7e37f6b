/** Which errors make the page offer a command again. tests/lessons/misplayed.test.ts has the commands that run too early. */
import { expect, test } from 'vitest';
import { hasFailed, needsRepeat, remainingTasks } from '#lessons';

test.each([
  [{}, 0, false],
  [{}, 1, true],
  [{}, undefined, false],
  [{ fails: true }, 1, false],
  [{ fails: true }, 130, true],
  [{ runsUntilStopped: true }, 130, false],
])('a command with %j and the exit code %s has failed: %s', (fields, exitCode, expected) => {
  const output = { fails: false, runsUntilStopped: false, ...fields };
  expect(hasFailed({ kind: 'commands', text: ['kubectl get pods'], line: 1, output }, exitCode)).toBe(expected);
});

test.each([
  ['early', 'none', true],
  ['early', 'flawed', true],
  ['early', 'counted', false],
  ['failed', 'none', true],
  ['failed', 'flawed', false],
  ['failed', 'counted', false],
] as const)('a run that is %s, after one that was %s, is asked for again: %s', (flaw, earlier, expected) => {
  expect(needsRepeat(flaw, earlier)).toBe(expected);
});

test.each([
  ['', '', 0, 'abcd'],
  ['b', '', 0, 'cd'],
  ['c', 'a', 0, 'ad'],
  ['b', 'a', 2, 'cd'],
  ['bd', 'ac', 2, 'c'],
])('with "%s" done, "%s" flawed and %i tasks closed by the button, "%s" remain', (done, flawed, firstOpen, expected) => {
  const progress = { isDone: (task: string) => done.includes(task), needsRepeat: (task: string) => flawed.includes(task), firstOpen };
  expect(remainingTasks([...'abcd'], progress).join('')).toBe(expected);
});
