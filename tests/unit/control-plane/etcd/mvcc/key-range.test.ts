import { describe, expect, it } from 'vitest';
import { isLongerThan, keyRange, rangeHas, utf8Length } from '../../../../../src/control-plane/etcd/mvcc/key-range.ts';

describe('sizes', () => {
  it('count bytes of UTF-8', () => {
    for (const text of ['', 'abc', 'ä', '€uro', '😀!', '\u0080\u07ff\u0800', '\u{10000}', 'x'.repeat(10)])
      expect(utf8Length(text)).toBe(new TextEncoder().encode(text).length);
  });
});

it('counts an escaped byte of binary data as one byte', () => expect(utf8Length('\udc80\udcff')).toBe(2));

it('compares a length in bytes with a limit', () => {
  expect([isLongerThan('€€', 5), isLongerThan('€€', 6), isLongerThan('abc', 3)]).toEqual([true, false, false]);
});

it.each([
  [undefined, 'b'],
  ['', 'b'],
  ['d', 'bc'],
  ['\0', 'bcd'],
])('a range from b to %j contains %s', (end, keys) => {
  expect([...'abcd'].filter((key) => rangeHas(keyRange('b', end), key)).join('')).toBe(keys);
});
