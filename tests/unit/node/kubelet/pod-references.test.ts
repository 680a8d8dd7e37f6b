import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/kubernetes/api/index.ts';
import { referencesOf } from '../../../../src/node/kubelet/pod-references.ts';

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
