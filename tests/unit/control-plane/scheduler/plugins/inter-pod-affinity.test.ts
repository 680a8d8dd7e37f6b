import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { feasible, inZone, rejection, requeues, scoresOf, term } from './fixtures.ts';
import { info, pod } from '../world.ts';

const required = (kind: string, ...terms: object[]) => ({
  affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
});
const preferred = (kind: string, weight: number) => ({
  affinity: { [kind]: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm: term }] } },
});
const [near, away] = [required('podAffinity', term), required('podAntiAffinity', term)];
const member = (spec: object = {}) => pod(spec, { labels: { app: 'a' } });
/** Nodes a and b share a zone, c is in another, and d is in none. */
const nodesWith = (...pods: Pod[]) => [inZone('a', '1', ...pods), inZone('b', '1'), inZone('c', '2'), info(nodeOf('d'))];

describe('the filter', () => {
  it.each([
    ["node(s) didn't match pod affinity rules", pod(near), pod()],
    ["node(s) didn't match pod anti-affinity rules", pod(away), member()],
    ["node(s) didn't satisfy existing pods anti-affinity rules", member(), pod(away)],
  ])('reports that %s', (reason, given, other) => {
    expect(rejection(given, inZone('a', '1', other))).toBe(`0/1 nodes are available: 1 ${reason}.`);
  });

  it.each([
    ['keeps a pod in the zone of the pods that it selects', pod(near), [member()], 'a b'],
    ['lets the first pod of a group into any zone', member(near), [pod()], 'a b c'],
    ['keeps the second pod of a group with the first', member(near), [member()], 'a b'],
    [
      'needs one pod that matches all terms',
      pod(required('podAffinity', term, { ...term, labelSelector: { matchLabels: { tier: 'db' } } })),
      [member(), pod({}, { labels: { tier: 'db' } })],
      '',
    ],
    ['keeps a pod out of the zone of the pods that it avoids', pod(away), [member()], 'c d'],
    ['keeps a pod out of the zone of the pods that avoid it', member(), [pod(away)], 'c d'],
    [
      'needs only one of several anti-affinity terms to keep a pod out',
      pod(required('podAntiAffinity', { ...term, topologyKey: 'rack' }, term)),
      [member()],
      'c d',
    ],
    [
      'keeps a pod only off the node if the term is about hosts',
      pod(required('podAntiAffinity', { ...term, topologyKey: 'kubernetes.io/hostname' })),
      [member()],
      'b c d',
    ],
    ['ignores anti-affinity that selects neither pod', pod(away), [pod(away)], 'a b c d'],
  ])('%s', (_title, given, others, expected) => expect(feasible(given, ...nodesWith(...others))).toBe(expected));

  it.each([
    [{}, false],
    [{ namespaces: ['default'] }, true],
    [{ namespaces: ['third'] }, false],
    [{ namespaceSelector: {} }, true],
    [{ namespaceSelector: { matchLabels: { team: 'blue' } } }, true],
    [{ namespaceSelector: { matchLabels: { team: 'red' } } }, false],
  ])('lets a term with %j select a pod in another namespace: %s', (scope, isSelected) => {
    const given = pod(required('podAntiAffinity', { ...term, ...scope }), { namespace: 'other' });
    expect(feasible(given, inZone('a', '1', member()))).toBe(isSelected ? '' : 'a');
  });
});

it.each([
  ['its own affinity', pod(preferred('podAffinity', 5)), [member()], [200, 200, 0, 0]],
  ['its own anti-affinity', pod(preferred('podAntiAffinity', 5)), [member()], [0, 0, 200, 200]],
  ["another pod's preference", member(), [pod(preferred('podAffinity', 5))], [200, 200, 0, 0]],
  ["another pod's required affinity", member(), [pod(near)], [200, 200, 0, 0]],
  ['preferences that cancel out', member(preferred('podAffinity', 5)), [member(preferred('podAntiAffinity', 5))], [0, 0, 0, 0]],
  ['terms that select no pod', pod(preferred('podAffinity', 5)), [pod(near), pod(preferred('podAffinity', 5))], Array(4).fill(undefined)],
])("a pod's scores follow %s", (_title, given, others, expected) => {
  expect(scoresOf(given, 'InterPodAffinity', ...nodesWith(...others))).toEqual(expected);
});

it('scales the scores between the lowest and the highest', () => {
  const nodes = [1, 2, 5].map((count) => inZone(`n${count}`, `${count}`, ...Array.from({ length: count }, () => member())));
  expect(scoresOf(pod(preferred('podAffinity', 1)), 'InterPodAffinity', ...nodes)).toEqual([0, 50, 200]);
});

it.each([
  ['a wanted pod appears', pod(near), 'Add', member(), undefined, true],
  ['a wanted pod is deleted', pod(near), 'Delete', member(), undefined, false],
  ['an avoided pod appears', pod(away), 'Add', member(), undefined, false],
  ['an avoided pod is deleted', pod(away), 'Delete', member(), undefined, true],
  ['a pod that avoids it is deleted', member(), 'Delete', pod(away), undefined, true],
  ['an unrelated pod is deleted', pod(away), 'Delete', pod(), undefined, false],
  ['an avoided pod loses its label', pod(away), 'Update', pod(), member(), true],
  ['an avoided pod keeps its label', pod(away), 'Update', member(), member(), false],
  ['an unrelated pod changes', pod(away), 'Update', pod(), pod(), false],
])('decides whether to requeue a pod when %s', (_title, given, action, object, old, expected) => {
  expect(requeues('InterPodAffinity', given, `AssignedPod/${action}`, object, old)).toBe(expected);
});

it('weighs several preferences against each other', () => {
  const preferences = [
    { weight: 10, podAffinityTerm: term },
    { weight: 40, podAffinityTerm: { ...term, labelSelector: { matchLabels: { app: 'db' } } } },
  ];
  const given = pod({ affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferences } } });
  const nodes = [inZone('a', '1', member()), inZone('b', '2', pod({}, { labels: { app: 'db' } })), inZone('c', '3')];
  expect(scoresOf(given, 'InterPodAffinity', ...nodes)).toEqual([50, 200, 0]);
});
