import { describe, expect, it } from 'vitest';
import { utf8Length } from '../../../../../src/control-plane/etcd/mvcc/key-range.ts';

describe('sizes', () => {
  it('count bytes of UTF-8', () => {
    for (const text of ['', 'abc', 'ä', '€uro', '😀!', 'x'.repeat(10)])
      expect(utf8Length(text)).toBe(new TextEncoder().encode(text).length);
  });
});
