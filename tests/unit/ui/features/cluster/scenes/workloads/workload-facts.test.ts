import { expect, test } from 'vitest';
import { fieldsOf, labelsOf, selectorOf } from '../../../../../../../src/ui/features/cluster/scenes/workloads/workload-facts.ts';
import { podOf } from '../../fixtures.ts';

test('shows the labels that a person wrote, and that all pods of a tile share', () => {
  const labeled = (track: string) => podOf('shop/web', { metadata: { labels: { app: 'web', track, 'pod-template-hash': 'abc' } } });
  expect(labelsOf([labeled('stable')])).toEqual(['app=web', 'track=stable']);
  expect(labelsOf([labeled('stable'), labeled('canary')])).toEqual(['app=web']);
});

test('shows a selector unless a controller generated it', () => {
  const selectorWith = (matchLabels: Record<string, string>) =>
    selectorOf({
      key: '',
      kind: 'ReplicaSet',
      object: { metadata: { name: 'web' }, spec: { selector: { matchLabels } } },
      children: [],
      pods: [],
    });
  expect(selectorWith({ app: 'web', tier: 'front' })).toBe('app=web, tier=front');
  expect(selectorWith({ app: 'web', 'pod-template-hash': 'abc' })).toBeUndefined();
});

test('shows the plain fields of a custom resource', () => {
  const shop = { metadata: { name: 'shop' }, spec: { size: 3, template: {} }, status: { ready: false } };
  expect(fieldsOf(shop)).toEqual(['spec.size: 3', 'status.ready: false']);
});
