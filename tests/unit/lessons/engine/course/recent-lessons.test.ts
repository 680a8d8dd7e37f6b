import { expect, test } from 'vitest';
import { recentLessons } from '../../../../../src/lessons/engine/course/recent-lessons.ts';

test('a lesson is parsed again only for another language or variant, or after three others', async () => {
  const read = recentLessons();
  const first = await read('lose-quorum', 'en', 1);
  expect(await read('lose-quorum', 'en', 2)).toBe(first);
  expect((await read('lose-quorum', 'de', 1))!.title).not.toBe(first!.title);
  const variant = await read('find-the-fault', 'en', 1);
  expect(await read('find-the-fault', 'en', 1)).toBe(variant);
  expect((await read('find-the-fault', 'en', 2))!.variant!.id).not.toBe(variant!.variant!.id);
  expect(await read('lose-quorum', 'en', 1)).not.toBe(first);
  expect(await read('no-such-lesson', 'en', 1)).toBeUndefined();
});
