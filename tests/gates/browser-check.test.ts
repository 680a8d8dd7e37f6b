/** Browsers that are too old for the lab have to parse the script that tells them so. */
import { readFileSync } from 'node:fs';
import { Linter } from 'eslint';
import { expect, test } from 'vitest';

test('browser-check.js is ES5', () => {
  const source = readFileSync('public/browser-check.js', 'utf8');
  expect(new Linter().verify(source, { languageOptions: { ecmaVersion: 5, sourceType: 'script' } })).toEqual([]);
});
