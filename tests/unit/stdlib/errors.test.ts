import { expect, test } from 'vitest';
import { errorMessage, ignoreFailure } from '../../../src/stdlib/errors.ts';

test('any thrown value has a message', () => {
  expect([new Error('a'), new DOMException('b'), 'c', 4].map(errorMessage)).toEqual(['a', 'b', 'c', '4']);
});

test('an ignored failure gives undefined, and a success gives its value', async () => {
  expect(await ignoreFailure(Promise.reject(new Error('a')), 'expected')).toBeUndefined();
  expect(await ignoreFailure(Promise.resolve(1), 'expected')).toBe(1);
});
