import { expect, test } from 'vitest';
import { decodePercent, encodePercent, hasStrayPercent } from '../../../src/stdlib/percent.ts';

test.each([
  ['/a%20%C3%A4', '/a ä', false],
  ['/%ff', '/%ff', false],
  ['/100%', '/100%', true],
  ['/%2x', '/%2x', true],
])('decodes %s', (path, decoded, isStray) => {
  expect([decodePercent(path), hasStrayPercent(path)]).toEqual([decoded, isStray]);
});

test('encodes a lone surrogate as the replacement character', () => {
  expect(encodePercent('a/\udc80')).toBe('a%2F%EF%BF%BD');
});
