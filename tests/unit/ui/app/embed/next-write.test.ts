import { expect, test } from 'vitest';
import type { Lab } from '#lab';
import { GUESSES, isRight, timeNextWrite } from '../../../../../src/ui/app/embed/next-write.ts';

test.each([
  ['100.000\n100.940\n', 900, ['under']],
  ['100.000\n100.960\n', 1_000, ['seconds']],
  ['100.000\n103.000\n', 3_000, ['seconds']],
  ['100.000\n110.000\n', 10_000, []],
  ['100.000\n', Infinity, ['over']],
])('the times %j mean %d ms, for which the right guesses are %j', async (stdout, tookMs, right) => {
  expect(await timeNextWrite({ run: async () => ({ stdout, exitCode: 0 }) } as unknown as Lab)).toBe(tookMs);
  expect(GUESSES.filter((guess) => isRight(guess, tookMs))).toEqual(right);
});
