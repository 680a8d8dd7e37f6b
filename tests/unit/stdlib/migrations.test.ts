import { expect, test } from 'vitest';
import { formatOf, migrate, type Migration } from '#stdlib';

const MIGRATIONS: readonly Migration<string, string>[] = [
  { format: 2, convert: (text) => `${text}a` },
  { format: 3, convert: (text, context) => text + context },
  { format: 3, convert: (text) => `${text}c` },
  { format: 4 },
];

test('each step gets the result of the one before it, and the context', () => {
  expect(migrate(MIGRATIONS, '>', 'b')).toBe('>abc');
});

test('a store writes the format of its last step, even if that converts nothing', () => {
  expect(formatOf(MIGRATIONS)).toBe(4);
});
