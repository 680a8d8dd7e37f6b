import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/kubernetes/api/index.ts';
import { referencedResource, referencesOf } from '../../../../src/node/kubelet/pod-references.ts';
import { containerOf, podOf } from './pod-fixtures.ts';

describe('the references of pods', () => {
  it('are found in environments, volumes, projections and pull secrets', () => {
    const pod = {
      metadata: { name: 'p', namespace: 'n' },
      spec: {
        containers: [
          {
            name: 'c',
            envFrom: [{ configMapRef: { name: 'env' } }],
            env: [{ name: 'X', valueFrom: { secretKeyRef: { name: 'key', key: 'k' } } }],
          },
        ],
        volumes: [
          { name: 'a', configMap: { name: 'volume' } },
          { name: 'b', projected: { sources: [{ secret: { name: 'projected' } }] } },
        ],
        imagePullSecrets: [{ name: 'pull' }],
      },
    } as unknown as Pod;
    const { configMaps, secrets } = referencesOf([pod]);
    expect([...configMaps]).toEqual(['n/env', 'n/volume']);
    expect([...secrets]).toEqual(['n/key', 'n/projected', 'n/pull']);
  });
});

const projecting = (source: object) => ({ volumes: [{ projected: { sources: [source] } }] });

it.each<[object, string | undefined]>([
  [{ volumes: [{ emptyDir: {} }] }, undefined],
  [{ serviceAccountName: 'a' }, 'serviceaccounts'],
  [{ initContainers: [containerOf('i', { envFrom: [{ secretRef: { name: 'a' } }] })] }, 'secrets'],
  [{ volumes: [{ secret: { secretName: 'a' } }] }, 'secrets'],
  [{ ephemeralContainers: [containerOf('e', { env: [{ valueFrom: { configMapKeyRef: { name: 'a' } } }] })] }, 'configmaps'],
  [projecting({ configMap: { name: 'a' } }), 'configmaps'],
  [{ resourceClaims: [{}] }, 'resourceclaims'],
  [{ volumes: [{ persistentVolumeClaim: {} }] }, 'persistentvolumeclaims'],
  [{ volumes: [{ ephemeral: {} }] }, 'persistentvolumeclaims (via ephemeral volumes)'],
  [{ volumes: [{ csi: {} }] }, 'csidrivers (via CSI volumes)'],
  [projecting({ serviceAccountToken: {} }), 'serviceaccounts (via projected volumes)'],
])('a pod with %j refers to %s', (spec, resource) => {
  expect(referencedResource(podOf(spec))).toBe(resource);
});
