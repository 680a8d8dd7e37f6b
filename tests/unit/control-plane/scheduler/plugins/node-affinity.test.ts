import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod, requests } from '../world.ts';
import { rejection, scoresOf } from './fixtures.ts';

describe('filters', () => {
  it.each([
    [
      'NodeAffinity',
      pod({ nodeSelector: { disk: 'ssd' } }),
      [info(nodeOf('a')), info(nodeOf('b'))],
      "0/2 nodes are available: 2 node(s) didn't match Pod's node affinity/selector.",
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));

  it('look only at the node a DaemonSet pod is meant for', () => {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['b'] }];
    const given = pod({
      ...requests('9'),
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] } } },
    });
    expect(rejection(given, info(nodeOf('a')), info(nodeOf('b')))).toBe(
      "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) didn't satisfy plugin(s) [NodeAffinity].",
    );
  });
});

describe('scores', () => {
  it.each([
    [
      'NodeAffinity',
      pod({
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              { weight: 5, preference: { matchExpressions: [{ key: 'disk', operator: 'Exists' }] } },
            ],
          },
        },
      }),
      [info(nodeOf('a', {}, { disk: 'x' })), info(nodeOf('b'))],
      [200, 0],
    ],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));
});
