import { expect, it } from 'vitest';
import { readPush } from '../../../../src/addons/logging/push.ts';
import { readSearch } from '../../../../src/addons/logging/search.ts';

it('refuses what it does not understand', () => {
  for (const query of ['level=loud', 'limit=0', 'since=yesterday']) expect(() => readSearch(query, 0)).toThrow(/must be|invalid duration/);
  expect(() => readPush('{"node":"n","chunks":[],"gaps":[{}]}')).toThrow('missing');
});
