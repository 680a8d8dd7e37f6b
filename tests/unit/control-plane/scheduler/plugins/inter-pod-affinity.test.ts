import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod } from '../world.ts';
import { labelled, rejection, scoresOf, term } from './fixtures.ts';

describe('filters', () => {
  it.each([
    [
      'pod affinity',
      pod({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
      [info(nodeOf('a', {}, { zone: '1' }))],
      "0/1 nodes are available: 1 node(s) didn't match pod affinity rules.",
    ],
    [
      'pod affinity to itself',
      pod({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }, { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }))],
      undefined,
    ],
    [
      'pod anti-affinity',
      pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled)],
      "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.",
    ],
    [
      'anti-affinity of others',
      pod({}, { labels: { app: 'a' } }),
      [
        info(
          nodeOf('a', {}, { zone: '1' }),
          pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
        ),
      ],
      "0/1 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules.",
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));
});

describe('scores', () => {
  it.each([
    [
      'InterPodAffinity',
      pod({ affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] } } }),
      [info(nodeOf('a', {}, { zone: '1' }), labelled), info(nodeOf('b', {}, { zone: '2' }))],
      [0, 200],
    ],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));
});

it('affinity looks into the namespaces its selector chooses', () => {
  const node = info({ ...nodeOf('a'), metadata: { name: 'a', labels: { zone: 'east' } } }, labelled);
  const away = (namespaceSelector: object): boolean => {
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [{ ...term, namespaceSelector }] };
    return rejection(pod({ affinity: { podAntiAffinity } }, { namespace: 'other', uid: 'other' }), node) !== undefined;
  };
  expect(away({ matchLabels: { team: 'blue' } })).toBe(true);
  expect(away({ matchLabels: { team: 'red' } })).toBe(false);
  expect(away({})).toBe(true);
});
