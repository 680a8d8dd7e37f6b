import { describe, expect, it } from 'vitest';
import type { DaemonSet, Node, Pod } from '#api';
import { planSurge } from '../../../../../src/control-plane/controllers/daemonset/surge.ts';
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

  it('surges: the new pod comes first, and the old one goes once it is available', () => {
    const surging = daemonset({}, { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } });
    const on = (node: string, hash: string, status: object = ready): Pod =>
      pod(`${node}-${hash}`, { nodeName: node }, status, { labels: { 'controller-revision-hash': hash } });
    const nodes = ['a', 'b'].map((name) => nodeOf(name) as unknown as Node);
    const next = (...pods: Pod[]): [readonly string[], string[]] => {
      const { create, remove } = planSurge(surging, nodes, pods, 'new', Date.parse('2025-02-01'));
      return [create, remove.map(({ metadata }) => metadata.name)];
    };
    expect(next(on('a', 'old'), on('b', 'old'))).toEqual([['a'], []]);
    expect(next(on('a', 'old'), on('b', 'old', {}))).toEqual([['b', 'a'], []]);
    expect(next(on('a', 'old'), on('a', 'new', {}), on('b', 'old'))).toEqual([[], []]);
    expect(next(on('a', 'old'), on('a', 'new'), on('b', 'old'))).toEqual([['b'], ['a-old']]);
  });
});
