import { describe, expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { fitMessage } from '../../../../../src/control-plane/scheduler/fit-message.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { rejection, requeues, scoresOf } from './fixtures.ts';
import { info, pod, profileOf } from '../world.ts';

describe('filters', () => {
  it.each([
    [
      'TaintToleration',
      pod(),
      [info(nodeOf('a', { taints: [{ key: 'k', value: 'v', effect: 'NoExecute' }] }))],
      '0/1 nodes are available: 1 node(s) had untolerated taint(s).',
    ],
    ['a soft taint', pod(), [info(nodeOf('a', { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] }))], undefined],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));
});

it('names the taint before 1.34', () => {
  const nodes = [info(nodeOf('a', { taints: [{ key: 'k', value: 'v', effect: 'NoExecute' }] }))];
  const { rejected } = profileOf(nodes, { release: releaseNamed('1.33') }).filter(new Map(), pod(), nodes);
  expect(fitMessage(1, rejected, undefined)).toBe('0/1 nodes are available: 1 node(s) had untolerated taint {k: v}.');
});

describe('scores', () => {
  it.each([
    ['TaintToleration', pod(), [info(nodeOf('a')), info(nodeOf('b', { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] }))], [300, 0]],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));
});

it.each([
  [undefined, 300],
  ['PreferNoSchedule', 300],
  ['NoSchedule', 0],
])('a toleration with the effect %s scores %i on a node with a soft taint', (effect, score) => {
  const node = info(
    nodeOf('a', {
      taints: [
        { key: 'k', effect: 'PreferNoSchedule' },
        { key: 'other', effect: 'NoExecute' },
      ],
    }),
  );
  expect(scoresOf(pod({ tolerations: [{ key: 'k', operator: 'Exists', effect }] }), 'TaintToleration', node)).toEqual([score]);
});

it('requeues a pod when a taint is removed or a toleration is added', () => {
  const tolerant = pod({ tolerations: [{ operator: 'Exists' }] });
  const nodes = [nodeOf('a'), nodeOf('a', { taints: [{ key: 'k', effect: 'NoSchedule' }] })];
  expect(nodes.map((node) => requeues('TaintToleration', pod(), 'Node/Update', node))).toEqual([true, false]);
  expect([pod(), tolerant].map((old) => requeues('TaintToleration', tolerant, 'Pod/Update', tolerant, old))).toEqual([true, false]);
});

it('prefers the nodes with fewer soft taints', () => {
  const nodes = [[], ['a'], ['a', 'b']].map((keys, at) =>
    info(nodeOf(`n${at}`, { taints: keys.map((key) => ({ key, effect: 'PreferNoSchedule' })) })),
  );
  expect(scoresOf(pod(), 'TaintToleration', ...nodes)).toEqual([300, 150, 0]);
});

it('needs a toleration for each hard taint', () => {
  const node = info(nodeOf('a', { taints: ['first', 'second'].map((key) => ({ key, effect: 'NoSchedule' })) }));
  const fits = (...keys: string[]) => !rejection(pod({ tolerations: keys.map((key) => ({ key, operator: 'Exists' })) }), node);
  expect([fits('first'), fits('second'), fits('second', 'first')]).toEqual([false, false, true]);
});
