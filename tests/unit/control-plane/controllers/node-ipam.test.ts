import { describe, expect, it } from 'vitest';
import type { Node } from '#api';
import { nextCidr } from '../../../../src/control-plane/controllers/node-ipam.ts';
import { nodeOf } from '../../kubernetes/client/fake-api.ts';
import { cluster } from './manager-bench.ts';

describe('kube-controller-manager', () => {
  it('gives each node its own block of pod addresses', async () => {
    const { simulation, api, manager } = await cluster('ipam');
    for (const name of ['a', 'b', 'c']) api.put(nodeOf(name));
    manager();
    const blocks = () => api.list<Node>('nodes').map((node) => node.spec?.podCIDR);
    await simulation.until(() => blocks().every(Boolean), 10_000, 'all nodes have one');
    expect(blocks().sort()).toEqual(['10.244.0.0/24', '10.244.1.0/24', '10.244.2.0/24']);
  });
});

describe('node health', () => {
  it('gives out the first free block and none beyond the range', () => {
    expect(nextCidr('10.0.0.0/16', 24, new Set(), ['10.0.0.0/23', '10.0.2.16/28', 'fd00::/112'])).toBe('10.0.3.0/24');
    expect(nextCidr('10.244.0.0/16', 24, new Set(['10.244.0.0/24', '10.244.2.0/24']))).toBe('10.244.1.0/24');
    expect(nextCidr('10.0.0.0/23', 24, new Set(['10.0.0.0/24', '10.0.1.0/24']))).toBeUndefined();
  });
});
