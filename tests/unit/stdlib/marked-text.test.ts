import { expect, test } from 'vitest';
import { decodeMarked, encodeMarked } from '../../../src/stdlib/marked-text.ts';

test.each([
  ['utf-8', false, [0xc3, 0xa4]],
  ['utf-8', true, [0xef, 0xbb, 0xbf, 0xc3, 0xa4]],
  ['utf-16le', true, [0xff, 0xfe, 0xe4, 0]],
  ['utf-16be', true, [0xfe, 0xff, 0, 0xe4]],
] as const)('reads and writes %s (byte order mark: %s)', (encoding, hasByteOrderMark, bytes) => {
  expect(decodeMarked(Uint8Array.from(bytes))).toEqual({ text: 'ä', encoding, hasByteOrderMark });
  expect([...encodeMarked('ä', { encoding, hasByteOrderMark })]).toEqual(bytes);
});
