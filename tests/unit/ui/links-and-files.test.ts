/** How the page shows a link's commands, and how it reads each browser's error for a missing file. */
import { expect, test } from 'vitest';
import { missingFileIn } from '../../../src/ui/components/missing-files.ts';
import { visibleParts } from '../../../src/ui/components/visible-text.ts';

test.each([
  ['echo "grüß  Gott ☸ 🙂"', 'echo "grüß  Gott ☸ 🙂"'],
  ['a\u001b[2K\tb\u007f\u0085', 'a[U+001B][2K[U+0009]b[U+007F][U+0085]'],
  ['\u200b\u2066\ufeff\u00ad', '[U+200B][U+2066][U+FEFF][U+00AD]'],
  ['rm\u00a0a\u2028\u3164\u{e0041}', 'rm[U+00A0]a[U+2028][U+3164][U+E0041]'],
  [`ls${' '.repeat(900)}; rm a`, 'ls[U+0020×900]; rm a'],
])('the command %j is shown as %s', (line, shown) => {
  const parts = visibleParts(line).map(({ text, isCodePoint }) => (isCodePoint ? `[${text}]` : text));
  expect(parts.join('')).toBe(shown);
});

test.each([
  ['No German. error loading dynamically imported module: blob:https://lab.test/1', undefined, 'No German.'],
  ['No view. Importing a module script failed.', undefined, 'No view.'],
  [
    '**Not ready.** worker-1 did not boot: Error: the file https://lab.test/node-a.js could not be loaded',
    'https://lab.test/node-a.js',
    '**Not ready.**',
  ],
])('"%s" is about a missing file', (text, url, introduction) => {
  expect(missingFileIn(text)).toEqual({ url, introduction });
});

test('other failures are not', () => {
  expect(missingFileIn('worker-1: out of memory')).toBeUndefined();
});
