import { expect, it } from 'vitest';
import type { Pod } from '#api';
import { ephemeralClaims } from '../../../../src/control-plane/controllers/ephemeral-volume.ts';

it('an ephemeral volume has a claim of the pod, by the name of both', () => {
  const volumeClaimTemplate = { metadata: { labels: { a: 'b' } }, spec: { accessModes: ['ReadWriteOnce'] } };
  const pod = {
    metadata: { name: 'p', namespace: 'n', uid: 'u' },
    spec: {
      volumes: [
        { name: 'v', ephemeral: { volumeClaimTemplate } },
        { name: 'e', emptyDir: {} },
      ],
    },
  };
  expect(ephemeralClaims(pod as unknown as Pod)).toMatchObject([
    [
      'v',
      { metadata: { name: 'p-v', namespace: 'n', labels: { a: 'b' }, ownerReferences: [{ uid: 'u' }] }, spec: volumeClaimTemplate.spec },
    ],
  ]);
});
