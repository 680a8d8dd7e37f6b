import { expect, it } from 'vitest';
import { sprintf } from '../../../../src/stdlib/template/format.ts';

it.each([
  ['%e', 1234.5, '1.234500e+03'],
  ['%.1E', 1234.5, '1.2E+03'],
  ['%G', 1.5e-7, '1.5E-07'],
  ['%E', Infinity, '+Inf'],
])('%s formats %d as %s', (format, value, text) => {
  expect(sprintf(format, [value])).toBe(text);
});
