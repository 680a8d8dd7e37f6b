/** A command that waits for a check stays ready after the check's step has passed. */
import { commandsIn, lessonOf } from '#lessons';
import { expect, test } from 'vitest';
import { isReadyIn } from '../../../../src/lessons/engine/session-values.ts';

test('a check of the open step or of an earlier one makes its command ready', async () => {
  const [, list] = commandsIn((await lessonOf('who-makes-the-pods'))!.steps[0]!.text);
  const isReady = (earlier: string[], ticked: object): boolean => isReadyIn([{ checks: earlier }], list!, () => ticked);
  expect(isReady([], { deleted: 1 })).toBe(false);
  expect(isReady([], { deleted: 1, replaced: 2 })).toBe(true);
  expect(isReady(['deleted', 'replaced'], {})).toBe(true);
});
