import { expect, test } from 'vitest';
import { byteLength, concatBytes, isSameData } from '../../../src/stdlib/bytes.ts';

test('joins chunks in order', () => {
  expect(concatBytes([Uint8Array.of(1), Uint8Array.of(), Uint8Array.of(2, 3)])).toEqual(Uint8Array.of(1, 2, 3));
});

test('measures text as UTF-8', () => {
  expect(['ab', 'ä', '😀', Uint8Array.of(1)].map(byteLength)).toEqual([2, 2, 4, 1]);
});

test('compares byte arrays by their content', () => {
  const others = [Uint8Array.of(1, 2), Uint8Array.of(1, 3), Uint8Array.of(1, 2, 3), undefined];
  expect(others.map((other) => isSameData(Uint8Array.of(1, 2), other))).toEqual([true, false, false, false]);
});
