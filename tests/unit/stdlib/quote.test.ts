import { expect, test } from 'vitest';
import { quoteGo } from '../../../src/stdlib/quote.ts';

test.each([
  ['a "b" \\', '"a \\"b\\" \\\\"'],
  ['\n\t\r\v\f', '"\\n\\t\\r\\v\\f"'],
  ['\x00\x7f', '"\\x00\\x7f"'],
  ['ä日', '"ä日"'],
  ['\u00a0', '"\\u00a0"'],
  ['\udcff', '"\\xff"'],
])('quotes %j as Go does', (text, quoted) => {
  expect(quoteGo(text)).toBe(quoted);
});
