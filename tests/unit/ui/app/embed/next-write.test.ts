import { expect, test } from 'vitest';
import type { Lab } from '#lab';
import { awaitNextWrite, GUESSES, isRight, shownMs } from '../../../../../src/ui/app/embed/next-write.ts';

test.each([
  ['100.940\n', 900, ['under']],
  ['100.960\n', 1_000, ['seconds']],
  ['103.000\n', 3_000, ['seconds']],
  ['110.000\n', 10_000, []],
  ['', Infinity, ['over']],
])('a write at %j is %d ms after a failure at 100 s, for which the right guesses are %j', async (stdout, tookMs, right) => {
  const writtenAtMs = await awaitNextWrite({ run: async () => ({ stdout, exitCode: 0 }) } as unknown as Lab);
  expect(shownMs(writtenAtMs - 100_000)).toBe(tookMs);
  expect(GUESSES.filter((guess) => isRight(guess, tookMs))).toEqual(right);
});
