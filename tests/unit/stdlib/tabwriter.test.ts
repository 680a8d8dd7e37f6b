import { expect, test } from 'vitest';
import { alignTabs, formatTable } from '#stdlib';

const LAYOUT = { minWidth: 0, padding: 1 };

test.each([
  ['a\tb\nccc\td\n', 'a   b\nccc d\n'],
  ['a\tb\tc\naaa\tlong tail\na\tbbb\tc', 'a   b c\naaa long tail\na   bbb c'],
  ['aaaa\tb\n\na\tb', 'aaaa b\n\na b'],
  ['😀\tb\naa\tb', '😀  b\naa b'],
])('aligns %j', (text, expected) => {
  expect(alignTabs(text, LAYOUT)).toBe(expected);
});

test('pads empty and short cells to the minimum width', () => {
  expect(alignTabs('\tx\t', { minWidth: 6, padding: 3 })).toBe('      x     ');
});

test('remembered columns grow but never shrink', () => {
  const remembered = [3, 9];
  expect(alignTabs('a\tb\n\naaaa\tb\n\na\tb', LAYOUT, remembered)).toBe('a  b\n\naaaa b\n\na    b');
  expect(remembered).toEqual([5, 9]);
});

test('a table ends each row with a line break', () => {
  expect(formatTable([], LAYOUT)).toBe('');
  expect(formatTable([['a', 'b'], ['cc\td']], LAYOUT)).toBe('a  b\ncc d\n');
});
