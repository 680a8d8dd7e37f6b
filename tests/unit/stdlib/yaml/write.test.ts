import { expect, test } from 'vitest';
import { writeYaml } from '#stdlib/yaml';

test('keys are written with their numbers in order, and with letters last', () => {
  const keys = ['a', 'a-', 'a_', 'a0', 'a1', 'a01', 'a2', 'a10', 'a19', 'a100', 'aB', 'ab'];
  expect(writeYaml(Object.fromEntries(keys.toReversed().map((key) => [key, 0])))).toBe(keys.map((key) => `${key}: 0\n`).join(''));
});
