import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod } from '../world.ts';
import { labeled, rejection, scoresOf, spread } from './fixtures.ts';

describe('filters', () => {
  it.each([
    [
      'PodTopologySpread',
      pod(spread('DoNotSchedule'), { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }), labeled), info(nodeOf('b', { unschedulable: true }, { zone: '2' }))],
      "0/2 nodes are available: 1 node(s) didn't match pod topology spread constraints, 1 node(s) were unschedulable.",
    ],
    [
      'PodTopologySpread without label',
      pod(spread('DoNotSchedule')),
      [info(nodeOf('a'))],
      "0/1 nodes are available: 1 node(s) didn't match pod topology spread constraints (missing required label).",
    ],
  ])('%s', (_name, given, nodes, expected) => expect(rejection(given, ...nodes)).toBe(expected));
});

describe('scores', () => {
  it.each([
    [
      'PodTopologySpread',
      pod(spread('ScheduleAnyway'), { labels: { app: 'a' } }),
      [info(nodeOf('a', {}, { zone: '1' }), labeled), info(nodeOf('b', {}, { zone: '2' }))],
      [0, 200],
    ],
  ])('of %s', (plugin, given, nodes, expected) => expect(scoresOf(given, plugin, ...nodes)).toEqual(expected));
});
