import { describe, expect, it } from 'vitest';
import { tolerationMs } from '../../../../src/control-plane/controllers/taint-eviction.ts';
import { pod } from './fixtures.ts';

describe('node health', () => {
  it.each([
    [[], 0],
    [[{ operator: 'Exists' }], undefined],
    [[{ key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 }], 300_000],
    [
      [
        { key: 'a', operator: 'Exists', tolerationSeconds: 300 },
        { operator: 'Exists', tolerationSeconds: 20 },
      ],
      300_000,
    ],
    [[{ operator: 'Exists' }, { key: 'a', operator: 'Exists', tolerationSeconds: 5 }], undefined],
  ])('lets a pod with tolerations %j stay %s ms', (tolerations, expected) => {
    expect(tolerationMs(pod('p', { tolerations }), [{ key: 'a', effect: 'NoExecute' }])).toBe(expected);
  });
});
