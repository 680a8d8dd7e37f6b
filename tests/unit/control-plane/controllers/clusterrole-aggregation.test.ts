import { expect, it } from 'vitest';
import type { ClusterRole } from '#api';
import { aggregatedRules, clusterRoleAggregation } from '../../../../src/control-plane/controllers/clusterrole-aggregation.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, retriedAfter, run } from './control-loop-bench.ts';

it('a ClusterRole with an aggregationRule has each rule of the chosen roles once, by their names', () => {
  const role = (name: string, label: string, ...resources: string[]): ClusterRole =>
    ({
      metadata: { name, labels: { [label]: 'yes' } },
      rules: resources.map((resource) => ({ verbs: ['get'], resources: [resource] })),
    }) as ClusterRole;
  const all: ClusterRole = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: 'all', labels: { a: 'yes' } },
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: 'yes' } }] },
    rules: [],
  };
  const roles = [all, role('z', 'a', 'pods', 'nodes'), role('b', 'a', 'pods', 'jobs'), role('c', 'other', 'secrets')];
  const either: ClusterRole = {
    ...all,
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: { other: 'yes' } }, { matchLabels: { a: 'yes' } }] },
  };
  expect(aggregatedRules(either, roles).map(({ resources }) => resources![0])).toEqual(['secrets', 'pods', 'jobs', 'nodes']);
  expect(aggregatedRules(all, roles).map(({ resources }) => resources![0])).toEqual(['pods', 'jobs', 'nodes']);
});

const rules = [{ verbs: ['get'], resources: ['pods'] }];
const view = objectOf(
  'ClusterRole',
  'view',
  { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: 'yes' } }] } },
  { labels: { a: 'yes' } },
);
const part = objectOf('ClusterRole', 'part', { rules }, { labels: { a: 'yes' } });

it('adds the rules of a selected role, and removes them with that role', async () => {
  const bench = await run(clusterRoleAggregation, [view]);
  await bench.put(part);
  expect(bench.get('clusterroles view')).toMatchObject({ rules });
  await bench.remove('clusterroles part');
  expect(bench.get('clusterroles view')).toMatchObject({ rules: [] });
  expect(bench.writes).toHaveLength(2);
});

it('keeps the rules of a role that loses its aggregationRule before a retry', async () => {
  const bench = await new Bench([view, part]).failOnce('update', 'Conflict').start(clusterRoleAggregation);
  await bench.patch('clusterroles view', { aggregationRule: null, rules });
  await bench.clock.advance(100);
  expect(bench.get('clusterroles view')).toMatchObject({ rules });
});

it.each([
  ['NotFound', DROPPED],
  ['Conflict', retriedAfter(20)],
  ['Forbidden', LOGGED],
] as const)('an update that fails with %s is %s', async (reason, expected) => {
  expect(await reactionTo(reason, 'update', clusterRoleAggregation, new Bench([view, part]))).toBe(expected);
});
