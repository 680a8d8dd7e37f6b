import { expect, test } from 'vitest';
import { fnv1a } from '../../../src/stdlib/fnv.ts';

test.each([
  ['', 0x811c9dc5],
  ['a', 0xe40c292c],
  ['foobar', 0xbf9cf968],
])('hashes "%s" as the FNV test vectors do', (text, hash) => {
  expect(fnv1a(text)).toBe(hash);
});
