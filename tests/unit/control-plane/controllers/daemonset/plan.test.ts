import { describe, expect, it } from 'vitest';
import type { DaemonSet, Node } from '#api';
import { daemonTolerations, nodeShouldRun, planRollingUpdate } from '../../../../../src/control-plane/controllers/daemonset/plan.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { pod, ready } from '../fixtures.ts';

describe('daemon pods', () => {
  const daemonset = (spec: object = {}, update: object = {}) =>
    ({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'd', namespace: 'n' },
      spec: { template: { spec: { containers: [], ...spec } }, ...update },
    }) as unknown as DaemonSet;
  it.each([
    [{}, {}, { run: true, stay: true }],
    [{ taints: [{ key: 'x', effect: 'NoSchedule' }] }, {}, { run: false, stay: true }],
    [{ taints: [{ key: 'x', effect: 'NoExecute' }] }, {}, { run: false, stay: false }],
    [
      {
        taints: [
          { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' },
          { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' },
        ],
        unschedulable: true,
      },
      {},
      { run: true, stay: true },
    ],
    [{}, { nodeSelector: { disk: 'ssd' } }, { run: false, stay: false }],
  ])('on a node with %j and a template with %j', (node, template, expected) =>
    expect(nodeShouldRun(daemonset(template), nodeOf('a', node) as never)).toEqual(expected),
  );

  it('of the host network also tolerate a missing network', () => {
    expect(daemonTolerations({ spec: { hostNetwork: true, containers: [] } } as never).map(({ key }) => key)).toContain(
      'node.kubernetes.io/network-unavailable',
    );
  });

  it('are replaced as far as maxUnavailable allows, broken ones first', () => {
    const nodes = ['a', 'b', 'c'].map((name) => nodeOf(name) as unknown as Node);
    const pods = ['a', 'b', 'c'].map((name) =>
      pod(name, { nodeName: name }, name === 'c' ? { phase: 'Running' } : ready, { labels: { 'controller-revision-hash': 'old' } }),
    );
    const names = (maxUnavailable: number) =>
      planRollingUpdate(
        daemonset({}, { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable } } }),
        nodes,
        pods,
        'new',
        Date.parse('2025-02-01'),
      ).map(({ metadata }) => metadata.name);
    expect(names(1)).toEqual(['c']);
    expect(names(2)).toEqual(['c', 'a']);
  });
});
