import { expect, test } from 'vitest';
import { textWidth, truncateToWidth } from '../../../src/stdlib/text-width.ts';

test.each([
  ['pod', 3],
  ['日本', 4],
  ['e\u0301', 1],
  ['😀', 2],
])('%s takes %i cells', (text, width) => {
  expect(textWidth(text)).toBe(width);
});

test('truncation never splits a wide character', () => {
  expect([2, 3, 9].map((width) => truncateToWidth('a😀b', width))).toEqual(['a', 'a😀', 'a😀b']);
});
