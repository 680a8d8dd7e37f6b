import { expect, it } from 'vitest';
import { sprintf } from '../../../../src/stdlib/template/format.ts';
import { outcome, RECORDED } from './recorded.ts';

it.each([
  ['%e', 1234.5, '1.234500e+03'],
  ['%.1E', 1234.5, '1.2E+03'],
  ['%G', 1.5e-7, '1.5E-07'],
  ['%E', Infinity, '+Inf'],
])('%s formats %d as %s', (format, value, text) => {
  expect(sprintf(format, [value])).toBe(text);
});

it.each(RECORDED.format)('%s gives the same result as in Go', (source, ...expected) => {
  expect(outcome(source)).toEqual(expected);
});

it('does not pad to any width', () => {
  expect(outcome('{{printf "%*d" 999999999 1}}')).toEqual([expect.stringContaining('%!(BADWIDTH)')]);
});
