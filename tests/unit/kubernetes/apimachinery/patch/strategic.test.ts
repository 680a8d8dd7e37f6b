import { describe, expect, test } from 'vitest';
import { applyStrategicMergePatch } from '#apimachinery';
import { deploymentSchema, podSchema } from './fixtures.ts';

describe('strategic merge patches', () => {
  const pod = (...containers: object[]) => ({ spec: { containers } });
  test('merge containers by name and put the patched ones in the patch order', () => {
    const original = pod({ name: 'c', image: 'nginx' });
    const patch = {
      spec: {
        containers: [
          { name: 'side', image: 'redis' },
          { name: 'c', image: 'nginx:1.27' },
        ],
      },
    };
    expect(applyStrategicMergePatch(original, patch, podSchema)).toEqual(
      pod({ name: 'side', image: 'redis' }, { name: 'c', image: 'nginx:1.27' }),
    );
    expect(applyStrategicMergePatch(original, { spec: { containers: [{ name: 'side', image: 'redis' }] } }, podSchema)).toEqual(
      pod({ name: 'side', image: 'redis' }, { name: 'c', image: 'nginx' }),
    );
  });
  test('follow $patch, $retainKeys, $setElementOrder and $deleteFromPrimitiveList', () => {
    const original = pod({ name: 'a' }, { name: 'b' }, { name: 'c' });
    expect(applyStrategicMergePatch(original, { spec: { containers: [{ name: 'b', $patch: 'delete' }] } }, podSchema)).toEqual(
      pod({ name: 'a' }, { name: 'c' }),
    );
    expect(applyStrategicMergePatch(original, { spec: { containers: [{ $patch: 'replace' }, { name: 'z' }] } }, podSchema)).toEqual(
      pod({ name: 'z' }),
    );
    expect(
      applyStrategicMergePatch(
        original,
        { spec: { '$setElementOrder/containers': [{ name: 'c' }, { name: 'a' }, { name: 'b' }] } },
        podSchema,
      ),
    ).toEqual(pod({ name: 'c' }, { name: 'a' }, { name: 'b' }));
    const strategy = { spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } } } };
    expect(
      applyStrategicMergePatch(strategy, { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } }, deploymentSchema),
    ).toEqual({ spec: { strategy: { type: 'Recreate' } } });
    const finalizers = { metadata: { finalizers: ['x/a', 'x/b'] } };
    expect(
      applyStrategicMergePatch(
        finalizers,
        { metadata: { '$deleteFromPrimitiveList/finalizers': ['x/a'], finalizers: ['x/c'] } },
        podSchema,
      ),
    ).toEqual({ metadata: { finalizers: ['x/c', 'x/b'] } });
  });
  test('replace lists without merge keys and delete by null', () => {
    expect(
      applyStrategicMergePatch(
        { spec: { nodeSelector: { a: 'b' }, tolerations: [{ key: 'a' }] } },
        { spec: { nodeSelector: null, tolerations: [{ key: 'b' }] } },
        podSchema,
      ),
    ).toEqual({
      spec: { tolerations: [{ key: 'b' }] },
    });
  });
  test('without the merge key are refused', () => {
    expect(() => applyStrategicMergePatch(pod({ name: 'a' }), pod({ image: 'x' }), podSchema)).toThrow(
      'map: map[image:x] does not contain declared merge key: name',
    );
  });
});
