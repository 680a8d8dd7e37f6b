import { expect, test } from 'vitest';
import { readMarkdown } from '../../../../../src/ui/app/help/markdown-blocks.ts';

test('a page of Markdown becomes blocks of plain text', () => {
  expect(readMarkdown('# Title\n\nSome `code` that\ngoes on.\n\n## Part\n\n- one **two**\n  three\n- [four](five.md)\n')).toEqual([
    { kind: 'title', text: 'Title' },
    { kind: 'paragraph', text: 'Some code that goes on.' },
    { kind: 'heading', text: 'Part' },
    { kind: 'item', text: 'one two three' },
    { kind: 'item', text: 'four' },
  ]);
});
