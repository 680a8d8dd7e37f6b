import { describe, expect, it } from 'vitest';
import { balancedScore } from '../../../../../src/control-plane/scheduler/plugins/node-resources-balanced-allocation.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { scoresOf } from './fixtures.ts';
import { info, pod, requests } from '../world.ts';

describe('scores', () => {
  it.each([
    ['NodeResourcesBalancedAllocation', pod(requests('1')), [info(nodeOf('a')), info(nodeOf('b'), pod(requests('0', '2Gi')))], [75, 100]],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));

  it('of balance are highest for equal shares', () => {
    expect([balancedScore([0.5, 0.5]), balancedScore([1, 0]), balancedScore([0.2, 0.6]), balancedScore([])]).toEqual([100, 50, 80, 100]);
  });
});

it('skips a pod without requests, and ignores a resource that a node lacks', () => {
  const plugin = 'NodeResourcesBalancedAllocation';
  expect(scoresOf(pod(), plugin, info(nodeOf('a')))).toEqual([undefined]);
  expect(scoresOf(pod(requests('1', '1Gi')), plugin, info({ ...nodeOf('a'), status: { allocatable: { cpu: '4' } } }))).toEqual([100]);
});
