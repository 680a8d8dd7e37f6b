import { expect, test } from 'vitest';
import { previewOf } from '../../../../../../src/ui/features/workbench/terminal/key-preview.ts';

test.each([
  ['lx\x7fs\rpwd', 'ls\r\npwd'],
  ['ls\rwrong\x15right', 'ls\r\nright'],
  ['wrong\x03right', 'right'],
  ['l\x1b[A\ts', 'ls'],
])('before the shell has started, the keys %j show as %j', (keys, shown) => {
  expect(previewOf(keys)).toBe(`\x1b[H\x1b[2J\x1b[3J${shown}`);
});
