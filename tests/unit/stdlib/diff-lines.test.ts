import { expect, test } from 'vitest';
import { unifiedDiff } from '../../../src/stdlib/diff-lines.ts';

test.each([
  ['a\nb\nc\n', 'a\nx\nc\n', '@@ -1,3 +1,3 @@\n a\n-b\n+x\n c\n'],
  ['', 'a\n', '@@ -0,0 +1 @@\n+a\n'],
  ['a\nb\nc\nd\ne\n', 'b\nc\nd\n', '@@ -1,2 +1 @@\n-a\n b\n@@ -4,2 +3 @@\n d\n-e\n'],
])('compares %j with %j as diff -U1 does', (from, to, hunks) => {
  expect(unifiedDiff(from, to, { from: 'old', to: 'new' }, 1)).toBe(`--- old\n+++ new\n${hunks}`);
});

test('equal texts have no diff', () => {
  expect(unifiedDiff('a\n', 'a\n', { from: 'old', to: 'new' })).toBe('');
});
