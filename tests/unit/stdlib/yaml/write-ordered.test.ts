import { expect, test } from 'vitest';
import { writeOrderedYaml } from '../../../../src/stdlib/yaml/write-ordered.ts';

test('keys keep their order, long lines stay whole, and a repeated value gets no alias', () => {
  const [text, list] = [`${'word '.repeat(30)}end`, ['yes']];
  expect(writeOrderedYaml({ z: text, b: list, a: list })).toBe(`z: ${text}\nb:\n- "yes"\na:\n- "yes"\n`);
});
