import { expect, it } from 'vitest';
import type { ClusterRole } from '#api';
import { aggregatedRules } from '../../../../src/control-plane/controllers/clusterrole-aggregation.ts';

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
  expect(aggregatedRules(all, roles).map(({ resources }) => resources![0])).toEqual(['pods', 'jobs', 'nodes']);
});
