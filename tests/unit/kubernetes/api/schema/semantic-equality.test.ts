import { describe, expect, test } from 'vitest';
import { beforeUpdate, kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { defaulted, errorsOf } from '../errors-of.ts';

const context = { release: releaseNamed(CURRENT), nowMs: 0, newUid: () => 'u', randomSuffix: () => 'r' };
const claim = (storage: string) => ({ spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } });
const deployment = (memory: string, annotations = {}) => {
  const labels = { app: 'x' };
  const container = { name: 'c', image: 'nginx', resources: { limits: { memory } } };
  const metadata = { name: 'x', namespace: 'default', generation: 4, annotations };
  return { metadata, spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [container] } } } };
};

describe('what means the same is the same', () => {
  test('amounts, in fields that may not change', () => {
    expect(errorsOf('v1', 'PersistentVolumeClaim', claim('1Gi'), claim('1073741824'))).toEqual([]);
    expect(errorsOf('v1', 'PersistentVolumeClaim', claim('2Gi'), claim('1Gi'))[0]).toMatch(/^spec: Forbidden: spec is immutable/);
  });
  test.each([
    ['1Gi', '1073741824', {}, 4],
    ['1Gi', '2Gi', {}, 5],
    ['1Gi', '1Gi', { a: 'b' }, 5],
  ])('a Deployment whose limit goes from %s to %s with annotations %j has generation %d', (before, after, annotations, generation) => {
    const kind = kindOf('apps/v1', 'Deployment')!;
    const object = defaulted('apps/v1', 'Deployment', deployment(after, annotations));
    beforeUpdate(kind, object, defaulted('apps/v1', 'Deployment', deployment(before)), context);
    expect(object.metadata.generation).toBe(generation);
  });
  test('a time sent back in another form is no change', () => {
    const kind = kindOf('v1', 'ConfigMap')!;
    const made = (creationTimestamp: string) =>
      defaulted('v1', 'ConfigMap', { metadata: { name: 'x', namespace: 'default', creationTimestamp } });
    const object = made('2026-12-18T17:38:12+00:00');
    expect(beforeUpdate(kind, object, made('2026-12-18T17:38:12Z'), context)).toEqual([]);
    expect(object.metadata.creationTimestamp).toBe('2026-12-18T17:38:12Z');
  });
});
