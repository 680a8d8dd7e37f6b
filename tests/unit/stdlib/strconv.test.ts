import { expect, test } from 'vitest';
import { parseGoBool, parseGoDecimal, parseGoFloat, parseGoInteger } from '../../../src/stdlib/strconv.ts';

test('an integer may have a base prefix and underscores, unless it has to be decimal', () => {
  expect(['0x1f', '017', '0b11', '1_0', '-128'].map((text) => parseGoInteger(text, 8, true))).toEqual([31, 15, 3, 10, -128]);
  expect(parseGoDecimal('017', true)).toBe(17);
});

test('reads booleans and floats', () => {
  expect(['1', 'T', 'False'].map(parseGoBool)).toEqual([true, true, false]);
  expect(['.5', '1e3', '-Inf'].map((text) => parseGoFloat(text, 64))).toEqual([0.5, 1000, -Infinity]);
});

test.each([
  ['ParseBool: parsing "yes": invalid syntax', () => parseGoBool('yes')],
  ['ParseInt: parsing "128": value out of range', () => parseGoInteger('128', 8, true)],
  ['ParseUint: parsing "-1": invalid syntax', () => parseGoInteger('-1', 8, false)],
  ['ParseFloat: parsing "1e39": value out of range', () => parseGoFloat('1e39', 32)],
])('fails with %s', (message, parse) => {
  expect(parse).toThrow(`strconv.${message}`);
});
