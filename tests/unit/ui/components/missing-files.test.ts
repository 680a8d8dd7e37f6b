import { expect, test } from 'vitest';
import { missingFileIn } from '../../../../src/ui/components/missing-files.ts';

test.each([
  ['No German. error loading dynamically imported module: blob:https://lab.test/1', undefined, 'No German.'],
  ['No view. Importing a module script failed.', undefined, 'No view.'],
  [
    '**Not ready.** worker-1 did not boot: Error: the file https://lab.test/node-a.js could not be loaded',
    'https://lab.test/node-a.js',
    '**Not ready.**',
  ],
])('"%s" is about a missing file', (text, url, introduction) => {
  expect(missingFileIn(text)).toEqual({ url, introduction });
});

test('other failures are not', () => {
  expect(missingFileIn('worker-1: out of memory')).toBeUndefined();
});
