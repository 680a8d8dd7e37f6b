import { expect, test } from 'vitest';
import { memoize } from '../../../src/stdlib/memoize.ts';

test('computes once for each key, even if the result is undefined', () => {
  const computed: string[] = [];
  const find = memoize((key: string) => {
    computed.push(key);
    return key === 'a' ? 1 : undefined;
  });
  expect(['a', 'b', 'a', 'b'].map(find)).toEqual([1, undefined, 1, undefined]);
  expect(computed).toEqual(['a', 'b']);
});
