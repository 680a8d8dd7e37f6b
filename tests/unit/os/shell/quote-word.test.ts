/** The expected results are those of GNU's `ls --quoting-style=shell-escape`. */
import { expect, it } from 'vitest';
import { quoteWord } from '../../../../src/os/shell/quote-word.ts';

it.each([
  ['a#', 'a#'],
  ['#a', "'#a'"],
  ['{', "'{'"],
  ['a b', "'a b'"],
  ["it's", `"it's"`],
  ["it's $x", "'it'\\''s $x'"],
  ['a\tb', "'a'$'\\t''b'"],
  ['a\n', "'a'$'\\n'"],
  ['\x01', "''$'\\001'"],
])('quotes %j as %s', (word, quoted) => {
  expect(quoteWord(word)).toBe(quoted);
});
