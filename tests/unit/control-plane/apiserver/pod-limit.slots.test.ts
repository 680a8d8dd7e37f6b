/** How long an admitted pod holds its slot. */
import { expect, it } from 'vitest';
import { createPodLimit } from '../../../../src/control-plane/apiserver/pod-limit.ts';
import { podVersion } from './watch-cache/fixtures.ts';

it('holds a slot until the write fails or the cache has seen it', () => {
  const cache = { size: 5_999, revision: 1, get: (key: string) => (key === 'cached' ? podVersion('x/a') : undefined) };
  const limit = createPodLimit(() => cache);
  limit.take('failed')?.();
  limit.take('stored')?.(2);
  expect(limit.take('a')).toBeUndefined();
  expect(limit.take('cached')).toBeDefined();
  cache.revision = 2;
  expect(limit.take('a')).toBeDefined();
});
