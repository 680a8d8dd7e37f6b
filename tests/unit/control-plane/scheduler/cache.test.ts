import { expect, it } from 'vitest';
import type { Node, Pod } from '#api';
import { schedulerCache } from '../../../../src/control-plane/scheduler/cache.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { pod, requests } from './world.ts';

const cacheWith = (...names: string[]) => {
  const cache = schedulerCache();
  for (const name of names) cache.setNode(nodeOf(name) as unknown as Node);
  return {
    cache,
    cpu: () =>
      cache
        .nodes()
        .map(({ name, requested }) => `${name}=${requested['cpu'] ?? 0}`)
        .join(' '),
  };
};
const onA = pod({ ...requests('500m'), nodeName: 'a' });

it('counts an assumed pod until it is forgotten', () => {
  const { cache, cpu } = cacheWith('a');
  cache.assume(onA, 'a');
  expect([cpu(), cache.isAssumed(onA)]).toEqual(['a=500', true]);
  expect(() => cache.assume(onA, 'a')).toThrow("is in the cache, so can't be assumed");
  cache.forget(onA);
  expect([cpu(), cache.isAssumed(onA)]).toEqual(['a=0', false]);
  expect(() => cache.assume(onA, 'a')).not.toThrow();
});

it('replaces an assumed pod with the confirmed one, which it no longer forgets', () => {
  const { cache, cpu } = cacheWith('b', 'a');
  cache.assume(onA, 'b');
  cache.setPod(onA);
  cache.forget(onA);
  expect([cpu(), cache.isAssumed(onA)]).toEqual(['a=500 b=0', false]);
});

it.each(['Succeeded', 'Failed', 'deleted'])('frees the requests of a pod that is %s', (phase) => {
  const { cache, cpu } = cacheWith('a');
  cache.assume(onA, 'a');
  expect(cpu()).toBe('a=500');
  if (phase === 'deleted') cache.removePod(onA);
  else cache.setPod({ ...onA, status: { phase } } as Pod);
  expect([cpu(), cache.isAssumed(onA)]).toEqual(['a=0', false]);
});

it("keeps a deleted node's pods until the node returns, and reuses what is unchanged", () => {
  const { cache, cpu } = cacheWith('a', 'b');
  cache.setPod(onA);
  const [, unchanged] = cache.nodes();
  cache.removeNode('a');
  expect(cpu()).toBe('b=0');
  cache.setNode(nodeOf('a') as unknown as Node);
  expect(cpu()).toBe('a=500 b=0');
  expect(cache.nodes()[1]).toBe(unchanged);
});
