import { describe, expect, it } from 'vitest';
import type { Pod, PodDisruptionBudget } from '#api';
import { unschedulable, type PluginStatus } from '../../../../../../src/control-plane/scheduler/framework.ts';
import type { NodeInfo } from '../../../../../../src/control-plane/scheduler/node-info.ts';
import { bestCandidate, selectVictims, type Candidate } from '../../../../../../src/control-plane/scheduler/plugins/preemption/victims.ts';
import { nodeOf } from '../../../../kubernetes/client/fake-api.ts';
import { info, pod, profileOf, requests } from '../../world.ts';

describe('preemption', () => {
  it('picks the node with the least important victims', () => {
    const victims = (...priorities: number[]) => ({
      node: info(nodeOf(priorities.join('-'))),
      victims: priorities.map((priority) => pod({ priority })),
      violations: 0,
    });
    expect(bestCandidate([victims(5), victims(1, 1), victims(1)])?.node.name).toBe('1');
    expect(bestCandidate([victims(3, 2), victims(3, 1)])?.node.name).toBe('3-1');
    expect(bestCandidate([{ ...victims(1), violations: 1 }, victims(5)])?.node.name).toBe('5');
    expect(bestCandidate([])).toBeUndefined();
  });

  it('spares pods that a disruption budget protects, as far as others will do', () => {
    const named = (name: string, cpu: string, spec: object = {}): Pod =>
      pod({ ...requests(cpu), priority: 0, nodeName: 'a', ...spec }, { name, uid: name, labels: { app: name } });
    const budget = (allowed: number) =>
      ({
        metadata: { name: 'b', namespace: 'default' },
        spec: { selector: { matchLabels: { app: 'guarded' } } },
        status: { disruptionsAllowed: allowed },
      }) as unknown as PodDisruptionBudget;
    const node = info(nodeOf('a'), named('guarded', '1'), named('free', '1'));
    const high = pod({ ...requests('1'), priority: 10 }, { uid: 'high' });
    const profile = profileOf([node]);
    const check = (changed: NodeInfo) => profile.filter(new Map(), high, [changed]).rejected.get('a');
    const chosen = selectVictims(high, node, [budget(0)], check) as Candidate;
    expect([chosen.victims.map(({ metadata }) => metadata.name), chosen.violations]).toEqual([['free'], 0]);
    const both = selectVictims(pod({ ...requests('2'), priority: 10 }, { uid: 'high' }), node, [budget(0)], (changed) =>
      profile.filter(new Map(), pod({ ...requests('2') }, { uid: 'high' }), [changed]).rejected.get('a'),
    ) as Candidate;
    expect([both.victims.length, both.violations]).toEqual([2, 1]);
  });

  it('says whether a node has no victims, or still lacks room without them', () => {
    const low = pod({ ...requests('1'), nodeName: 'a' }, { name: 'low', uid: 'low' });
    const mighty = pod({ ...requests('1500m'), nodeName: 'a', priority: 100 }, { name: 'mighty', uid: 'mighty' });
    const high = pod({ ...requests('1500m'), priority: 10 }, { uid: 'high' });
    const reason = (...pods: Pod[]): unknown => {
      const node = info(nodeOf('a'), ...pods);
      const check = (changed: NodeInfo) => profileOf([changed]).filter(new Map(), high, [changed]).rejected.get('a');
      return (selectVictims(high, node, [], check) as PluginStatus).reasons;
    };
    expect(reason(mighty)).toEqual(['No preemption victims found for incoming pod']);
    expect(reason(mighty, low)).toEqual(['Insufficient cpu']);
  });
});

const startedAt = (name: string, priority: number, second: number, metadata: object = {}) =>
  pod({ priority }, { name, labels: { app: 'a' }, ...metadata }, { startTime: `2026-01-01T00:00:0${second}Z` });
/** Selects the victims for a pod of priority 10 that leaves room for `room` others. */
const select = (pods: Pod[], room: number, budgets: object[] = []) =>
  selectVictims(pod({ priority: 10 }), info(nodeOf('a'), ...pods), budgets as PodDisruptionBudget[], (node) =>
    node.pods.length > room ? unschedulable('full') : undefined,
  ) as Candidate;

it('spares pods of equal priority, then the more important, then the older', () => {
  const pods = [
    startedAt('young', 5, 3),
    startedAt('low', 1, 0),
    startedAt('old', 5, 1),
    startedAt('equal', 10, 9),
    startedAt('middle', 5, 2),
  ];
  expect(select(pods, 2).victims.map(({ metadata }) => metadata.name)).toEqual(['middle', 'young', 'low']);
});

it.each([
  ['no disruptions allowed', {}, 2],
  ['one disruption allowed', { status: { disruptionsAllowed: 1 } }, 1],
  ['two disruptions allowed', { status: { disruptionsAllowed: 2 } }, 0],
  ['a pod that it has already counted', { status: { disruptedPods: { x: '' } } }, 1],
  ['another namespace', { metadata: { namespace: 'other' } }, 0],
  ['another selector', { spec: { selector: { matchLabels: { app: 'b' } } } }, 0],
  ['no selector', { spec: {} }, 0],
])('counts the violations of a budget with %s', (_title, more, violations) => {
  const budget = { metadata: { namespace: 'default' }, spec: { selector: { matchLabels: { app: 'a' } } }, ...more };
  expect(select([startedAt('x', 0, 0), startedAt('y', 0, 1)], 0, [budget]).violations).toBe(violations);
});

it.each<[string, number[][], number[][]]>([
  [
    'a lower top priority',
    [
      [1, 0],
      [1, 0],
    ],
    [[2, 5]],
  ],
  [
    'a lower sum of priorities',
    [
      [3, 0],
      [1, 0],
    ],
    [
      [3, 5],
      [2, 5],
    ],
  ],
  [
    'fewer victims, even if their priorities are negative',
    [[-1, 0]],
    [
      [-1, 5],
      [-5, 5],
    ],
  ],
  [
    'a later start of its most important victim',
    [
      [3, 5],
      [1, 0],
    ],
    [
      [3, 4],
      [1, 9],
    ],
  ],
])('prefers the node with %s', (_title, better, worse) => {
  const candidates = [better, worse].map((victims) => ({
    node: info(nodeOf('a')),
    victims: victims.map(([priority, second]) => startedAt('v', priority!, second!)),
    violations: 0,
  }));
  expect(bestCandidate(candidates)).toBe(candidates[0]);
  expect(bestCandidate([...candidates].reverse())).toBe(candidates[0]);
});
