import { expect, test } from 'vitest';
import { readToml } from '../../../src/stdlib/toml.ts';

const table = (fields: object) => new Map(Object.entries(fields));

test.each([
  ['a = 2 # comment\nb = true', { a: 2, b: true }],
  ['a = "x\\ty"\nb = \'x\\ty\'', { a: 'x\ty', b: 'x\\ty' }],
  ['a = [1,\n  2,\n]', { a: [1, 2] }],
  ['[a."b.c"]\nd = 1', { a: table({ 'b.c': table({ d: 1 }) }) }],
])('reads %j', (text, fields) => {
  expect(readToml(text)).toEqual(table(fields));
});
