import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '#api';
import { schedulerCache } from '../../../../src/control-plane/scheduler/cache.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { pod, requests } from './world.ts';

describe('sums', () => {
  it('of the cache follow assumptions, their end and the end of pods', () => {
    const cache = schedulerCache();
    cache.setNode(nodeOf('a') as unknown as Node);
    const cpu = (): number => cache.nodes()[0]?.requested['cpu'] ?? 0;
    const given = pod({ ...requests('500m'), nodeName: 'a' });
    cache.assume(given, 'a');
    expect([cpu(), cache.isAssumed(given)]).toEqual([500, true]);
    expect(() => cache.assume(given, 'a')).toThrow("is in the cache, so can't be assumed");
    cache.forget(given);
    expect(cpu()).toBe(0);
    cache.assume(given, 'a');
    cache.setPod(given);
    expect([cpu(), cache.isAssumed(given)]).toEqual([500, false]);
    cache.setPod({ ...given, status: { phase: 'Succeeded' } } as Pod);
    expect(cpu()).toBe(0);
  });
});
