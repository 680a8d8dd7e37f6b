/** These tests cover keys, aliases, merges and the limits on expansion. */
// @covers src/stdlib/nesting.ts
import { expect, test } from 'vitest';
import { NESTING_MAX } from '../../../../src/stdlib/nesting.ts';
import { readYaml, readYamlWithDuplicates } from '../../../../src/stdlib/yaml/read.ts';

const list = (item: string, count: number): string => `[${`${item},`.repeat(count)}]`;

test.each([
  ['{&k yes: 1, b: {*k : 2}, c}', '{"true":1,"b":{"true":2},"c":null}'],
  ['[&a [&a 1], *a]', '[[1],1]'],
  ['[&a {__proto__: 1}, {<<: *a}]', '[{"__proto__":1},{"__proto__":1}]'],
  ['{a: 0, b: 0, <<: [{b: 1, c: 1}, {d: 2, c: 2}]}', '{"d":2,"c":1,"b":0,"a":0}'],
  ['{<<: {a: 1}, <<: {a: 2}, "<<": 3}', '{"a":2,"<<":3}'],
  ['[{<<: &l [{a: 1}, {a: 2}]}, {<<: *l}]', '[{"a":1},{"a":1}]'],
])('converts %s', (text, json) => {
  expect(JSON.stringify(readYaml(text))).toBe(json);
});

test.each([
  ['{<<: ~}', 'map merge requires'],
  ['{<<: [1, *unknown]}', 'unknown anchor'],
  ['[&l [[{}]], {<<: *l}]', 'map merge requires'],
  ['{[a]: *unknown}', 'invalid map key: []interface {}{"a"}'],
  ['{~: a}', 'key: <nil>, value: "a"'],
])('refuses %s', (text, message) => {
  expect(() => readYaml(text)).toThrow(message);
});

test('gives each alias its own copy', () => {
  const maps = readYaml('[&a {items: [{}]}, *a, {<<: *a}]') as { items: object[] }[];
  expect(new Set(maps.map(({ items }) => items[0])).size).toBe(3);
});

test('reports each repeated key once, in text order', () => {
  expect(readYamlWithDuplicates('a: 1\na: &m\n  b: 1\n  b: 2\nc: {<<: *m, b: 3}').duplicates).toEqual([
    'line 2: key "a" already set in map',
    'line 4: key "b" already set in map',
  ]);
});

test.each([
  ['depth', NESTING_MAX - 3, (n: number) => `[&a [[1]], ${'['.repeat(n)}*a${']'.repeat(n)}]`, 'max depth'],
  ['growth', 197, (n: number) => `[&a ${list('x', 200)}, ${list('*a', n)}]`, 'excessive aliasing'],
  ['nodes', 80, (n: number) => `[&a ${list('x', 4_999)}, ${list('*a', n)}]`, 'excessive aliasing'],
  ['characters', 256, (n: number) => `[&a ${'x'.repeat(65_536)}, ${list('*a', n)}]`, 'excessive aliasing'],
])('limits the %s that aliases add', (_name, most, textOf, message) => {
  expect(() => readYaml(textOf(most))).not.toThrow();
  expect(() => readYaml(textOf(most + 1))).toThrow(message);
});
