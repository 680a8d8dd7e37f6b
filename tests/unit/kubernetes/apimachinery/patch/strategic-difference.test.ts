import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fieldSchemaOf } from '#api';
import { applyStrategicMergePatch, createThreeWayStrategicPatch, createTwoWayMergePatch } from '#apimachinery';
import { deploymentSchema, podSchema } from './fixtures.ts';

describe('strategic merge patches', () => {
  const pod = (...containers: object[]) => ({ spec: { containers } });
  test('made by apply are those a real kubectl sends', () => {
    const manifest = (image: string, replicas: number) => ({
      spec: { replicas, template: { spec: { containers: [{ image, name: 'web', ports: [{ containerPort: 80 }] }] } } },
    });
    const live = {
      spec: {
        replicas: 2,
        template: {
          spec: {
            containers: [{ image: 'nginx:1.26', name: 'web', imagePullPolicy: 'Always', ports: [{ containerPort: 80, protocol: 'TCP' }] }],
            dnsPolicy: 'ClusterFirst',
          },
        },
      },
    };
    expect(createThreeWayStrategicPatch(manifest('nginx:1.26', 2), manifest('nginx:1.27', 3), live, deploymentSchema)).toEqual({
      spec: {
        replicas: 3,
        template: { spec: { '$setElementOrder/containers': [{ name: 'web' }], containers: [{ image: 'nginx:1.27', name: 'web' }] } },
      },
    });
    expect(
      createThreeWayStrategicPatch(
        { data: { a: '1', b: '2' } },
        { data: { a: '1' } },
        { data: { a: '1', b: '2' } },
        fieldSchemaOf({ schema: 'io.k8s.api.core.v1.ConfigMap' }),
      ),
    ).toEqual({ data: { b: null } });
  });
  test('made by apply delete a container that left the manifest and keep one another client added', () => {
    const patch = createThreeWayStrategicPatch(
      pod({ name: 'a' }, { name: 'gone' }),
      pod({ name: 'a' }),
      pod({ name: 'a' }, { name: 'gone' }, { name: 'injected' }),
      podSchema,
    );
    expect(applyStrategicMergePatch(pod({ name: 'a' }, { name: 'gone' }, { name: 'injected' }), patch, podSchema)).toEqual(
      pod({ name: 'a' }, { name: 'injected' }),
    );
  });
  test('made from two pods turn one into the other', async () => {
    const container = fc.record({ image: fc.constantFrom('x', 'y'), tty: fc.boolean() });
    const containers = fc
      .uniqueArray(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 4 })
      .chain((names) => fc.tuple(...names.map((name) => container.map((rest) => ({ name, ...rest })))));
    await fc.assert(
      fc.property(containers, containers, (from, to) => {
        const [original, modified] = [pod(...from), pod(...to)];
        const patch = createTwoWayMergePatch(original, modified, podSchema);
        expect(applyStrategicMergePatch(original, patch, podSchema)).toEqual(modified);
      }),
      { seed: 5, numRuns: 150 },
    );
  });
});
