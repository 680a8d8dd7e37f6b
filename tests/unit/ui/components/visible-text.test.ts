import { expect, test } from 'vitest';
import { visibleParts } from '../../../../src/ui/components/visible-text.ts';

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
