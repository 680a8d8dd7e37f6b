import { expect, test } from 'vitest';
import { diffLines, lineChanges } from '../../../../../../src/ui/features/workbench/editor/diff-lines.ts';

test('a diff has its context, and marks the lines that it skips', () => {
  expect(diffLines('a\nb\nc\nd\ne\nf', 'A\nb\nc\nd\ne\nF\n', 1)).toEqual(['-a', '+A', ' b', ' …', ' e', '-f', '+F']);
});

test('the changes touch only the lines that differ', () => {
  expect(lineChanges('a\nb\nc\n', 'a\nc\nd\n')).toEqual([
    { from: 2, to: 4, insert: '' },
    { from: 6, to: 6, insert: 'd\n' },
  ]);
});
