import { describe, expect, it } from 'vitest';
import { nextCidr, nodeIpamController } from '../../../../src/control-plane/controllers/node-ipam.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run } from './control-loop-bench.ts';

describe('nextCidr', () => {
  it('gives out the first free block and none beyond the range', () => {
    expect(nextCidr('10.0.0.0/16', 24, new Set(), ['10.0.0.0/23', '10.0.2.16/28', 'fd00::/112'])).toBe('10.0.3.0/24');
    expect(nextCidr('10.0.0.0/16', 24, new Set(), ['10.0.1.0/24'])).toBe('10.0.0.0/24');
    expect(nextCidr('10.0.0.0/16', 24, new Set(), ['10.0.0.0/24'])).toBe('10.0.1.0/24');
    expect(nextCidr('10.244.0.0/16', 24, new Set(['10.244.0.0/24', '10.244.2.0/24']))).toBe('10.244.1.0/24');
    expect(nextCidr('10.0.0.0/23', 24, new Set(['10.0.0.0/24', '10.0.1.0/24']))).toBeUndefined();
  });

  it.each([
    ['10.0.1.0/24', ['10.0.0.0/24'], '10.0.2.0/24'],
    ['10.0.2.0/24', ['10.0.0.0/24', '10.0.3.0/24'], '10.0.1.0/24'],
    ['10.0.3.0/24', [], '10.0.0.0/24'],
    ['10.0.1.0/24', ['10.0.0.0/24', '10.0.2.0/24', '10.0.3.0/24'], '10.0.1.0/24'],
  ])('after %s, with %j taken, gives out %s', (last, taken, expected) => {
    expect(nextCidr('10.0.0.0/22', 24, new Set(taken), [], last)).toBe(expected);
  });
});

describe('the controller', () => {
  const nodes = (...names: string[]) => names.map((name) => objectOf('Node', name));
  const cidrsOf = (bench: Bench) => bench.list('nodes').map(({ spec }) => spec?.['podCIDR']);

  it('gives each node its own CIDR, even before the cache shows the earlier ones', async () => {
    const bench = new Bench([
      objectOf('Node', 'a', { spec: { podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] } }),
      ...nodes('b', 'c'),
    ]);
    bench.freeze('nodes');
    expect(cidrsOf(await bench.start(nodeIpamController))).toEqual(['10.244.1.0/24', '10.244.0.0/24', '10.244.2.0/24']);
  });

  it('reports an exhausted range, and reuses the CIDR of a deleted node', async () => {
    const bench = await run(nodeIpamController, nodes('a', 'b'), { settings: { clusterCidr: '10.0.0.0/24' } });
    await bench.remove('nodes a');
    await bench.clock.advance(5);
    expect([bench.events, cidrsOf(bench)]).toEqual([
      ['Normal CIDRNotAvailable b: Node b status is now: CIDRNotAvailable'],
      ['10.0.0.0/24'],
    ]);
  });

  it('continues after the CIDR of a node that is gone before the patch', async () => {
    expect(cidrsOf(await new Bench(nodes('a', 'b')).failOnce('patch', 'NotFound').start(nodeIpamController))).toEqual([
      undefined,
      '10.244.1.0/24',
    ]);
  });

  it('allocates nothing without --allocate-node-cidrs', async () => {
    expect((await run(nodeIpamController, nodes('a'), { settings: { allocateNodeCidrs: false, clusterCidr: '' } })).writes).toEqual([]);
  });

  it('refuses an invalid --cluster-cidr', async () => {
    await expect(run(nodeIpamController, [], { settings: { clusterCidr: '10.244' } })).rejects.toThrow('invalid CIDR address: 10.244');
  });

  it.each([
    ['NotFound', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a patch that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'patch', nodeIpamController, new Bench(nodes('a')))).toBe(expected);
  });
});
