import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod, requests } from '../world.ts';
import { rejection, scoresOf } from './fixtures.ts';

describe('filters', () => {
  it.each([
    ['fit', pod(), [info(nodeOf('a'))], undefined],
    [
      'NodeResourcesFit',
      pod(requests('3', '8Gi')),
      [info(nodeOf('a'))],
      '0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory.',
    ],
    [
      'an unknown resource',
      pod({ containers: [{ name: 'c', image: 'x', resources: { requests: { 'nvidia.com/gpu': '1' } } }] }),
      [info(nodeOf('a'))],
      '0/1 nodes are available: 1 Insufficient nvidia.com/gpu.',
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));
});

describe('scores', () => {
  const half = pod(requests('1', '2Gi'), { name: 'half' });
  it.each([['NodeResourcesFit', pod(requests('500m', '1Gi')), [info(nodeOf('a')), info(nodeOf('b'), half)], [75, 25]]])(
    'of %s',
    (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected),
  );
});
