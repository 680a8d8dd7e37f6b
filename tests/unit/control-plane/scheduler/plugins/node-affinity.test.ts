import { expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { feasible, rejection, requeues, scoresOf } from './fixtures.ts';
import { info, pod, requests } from '../world.ts';

const requiring = (...nodeSelectorTerms: object[]) => ({
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
});
const named = (name: string, operator = 'In') => ({ key: 'metadata.name', operator, values: [name] });
const ssd = nodeOf('a', {}, { disk: 'ssd' });
const nodes = [info(ssd), info(nodeOf('b')), info(nodeOf('c'))];
const hasDisk = { matchExpressions: [{ key: 'disk', operator: 'Exists' }] };

it.each([
  [{ nodeSelector: { disk: 'ssd' } }, 'a'],
  [requiring({ matchFields: [named('b')] }, { matchFields: [named('c')] }), 'b c'],
  [requiring({ matchFields: [named('b')] }, hasDisk), 'a b'],
  [requiring({ matchFields: [named('b', 'NotIn')] }), 'a c'],
])('%j fits the nodes %s', (spec, expected) => expect(feasible(pod(spec), ...nodes)).toBe(expected));

it.each([
  ["3 node(s) didn't match Pod's node affinity/selector", { nodeSelector: { disk: 'hdd' } }],
  [
    "1 Insufficient cpu, 2 node(s) didn't satisfy plugin(s) [NodeAffinity]",
    { ...requests('9'), ...requiring({ matchFields: [named('b')] }) },
  ],
  ['pod affinity terms conflict', requiring({ matchFields: [named('a'), named('b')] })],
])('reports "%s"', (reason, spec) => expect(rejection(pod(spec), ...nodes)).toBe(`0/3 nodes are available: ${reason}.`));

it('scores a node by the weights of the preferences that it matches', () => {
  const preferences = [
    { weight: 20, preference: hasDisk },
    { weight: 5, preference: { matchFields: [named('b')] } },
  ];
  const given = pod({ affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferences } } });
  expect(scoresOf(given, 'NodeAffinity', ...nodes)).toEqual([200, 50, 0]);
});

it("requeues a pod only when a node's labels come to match", () => {
  const after = (node: object, old?: object) =>
    requeues('NodeAffinity', pod(requiring(hasDisk)), old ? 'Node/Update' : 'Node/Add', node, old);
  expect([after(ssd), after(ssd, nodeOf('a')), after(ssd, ssd), after(nodeOf('b'))]).toEqual([true, true, false, false]);
});

it('adds up the weights if a node matches several preferences', () => {
  const preferences = [
    { weight: 30, preference: hasDisk },
    { weight: 20, preference: { matchFields: [named('c', 'NotIn')] } },
  ];
  const given = pod({ affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferences } } });
  expect(scoresOf(given, 'NodeAffinity', ...nodes)).toEqual([200, 80, 0]);
});
