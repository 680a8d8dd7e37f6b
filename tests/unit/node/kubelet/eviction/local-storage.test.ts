/** When a pod has stored more on its node than it allows itself, and how that is told. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { exceededLimit } from '../../../../../src/node/kubelet/eviction/local-storage.ts';

const podOf = (emptyDir: object, limit?: string): Pod =>
  ({
    metadata: { name: 'a' },
    spec: {
      volumes: [{ name: 'd', emptyDir }],
      containers: [{ name: 'm', resources: limit ? { limits: { 'ephemeral-storage': limit } } : {} }],
    },
  }) as unknown as Pod;
const usage = (stored: number, logged = 0) => ({ emptyDirs: new Map([['d', stored]]), logs: new Map([['m', logged]]) });

describe('local storage of a pod', () => {
  it.each([
    [podOf({ sizeLimit: '1Mi' }), usage(2 ** 20 + 1), 'Usage of EmptyDir volume "d" exceeds the limit "1Mi". '],
    [podOf({ sizeLimit: '1Mi' }), usage(2 ** 20), undefined],
    [podOf({}), usage(2 ** 40), undefined],
    [podOf({}, '1Mi'), usage(2 ** 20, 1), 'Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. '],
    [podOf({ medium: 'Memory' }, '1Mi'), usage(2 ** 30), undefined],
  ])('%#: is held against its limits', (pod, used, message) => {
    expect(exceededLimit(pod, used)).toBe(message);
  });
});
