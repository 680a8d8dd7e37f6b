import { expect, test } from 'vitest';
import { steady } from '../../../../../src/ui/state/updates/steady.ts';

test('what is steady stays the same object until it differs', () => {
  let names = 'a b';
  const read = steady(() => names.split(' '));
  expect(read()).toBe(read());
  names = 'a';
  expect(read()).toEqual(['a']);
});
