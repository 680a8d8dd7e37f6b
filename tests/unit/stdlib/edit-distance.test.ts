import { expect, test } from 'vitest';
import { editDistance } from '../../../src/stdlib/edit-distance.ts';

test.each([
  ['get', 'get', 0],
  ['', 'get', 3],
  ['aply', 'apply', 1],
  ['gte', 'get', 2],
  ['kitten', 'sitting', 3],
])('from "%s" to "%s" takes %i edits', (a, b, edits) => {
  expect([editDistance(a, b), editDistance(b, a)]).toEqual([edits, edits]);
});
