import { describe, expect, it } from 'vitest';
import { planRemovals } from '../../../../src/control-plane/controllers/pod-garbage-collector.ts';
import { pod } from './fixtures.ts';

describe('garbage', () => {
  it('of pods is those of missing nodes, going ones that never had a node, and the oldest ended ones', () => {
    const pods = [
      pod('a', { nodeName: 'gone' }),
      pod('b', { nodeName: 'here' }),
      pod('c', {}, {}, { deletionTimestamp: 'now' }),
      pod('d', { nodeName: 'here' }, { phase: 'Failed' }, { creationTimestamp: '1' }),
      pod('e', { nodeName: 'here' }, { phase: 'Succeeded' }, { creationTimestamp: '2' }),
    ];
    expect(planRemovals(pods, new Set(['gone']), 1).map(({ pod: { metadata }, message }) => [metadata.name, message])).toEqual([
      ['d', undefined],
      ['a', 'PodGC: node no longer exists'],
      ['c', undefined],
    ]);
  });
});
