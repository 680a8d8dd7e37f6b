import { expect, test } from 'vitest';
import { quoted } from '../../../../src/ui/model/shell-quote.ts';

test.each([
  ['', "''"],
  ['$HOME *', "'$HOME *'"],
  ["it's Bo's", String.raw`'it'\''s Bo'\''s'`],
])('%j becomes one word', (text, word) => expect(quoted(text)).toBe(word));
