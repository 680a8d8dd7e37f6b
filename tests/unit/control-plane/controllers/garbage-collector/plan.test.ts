import { describe, expect, it } from 'vitest';
import { planCollection } from '../../../../../src/control-plane/controllers/garbage-collector/plan.ts';

describe('garbage', () => {
  const owned = (count: number, extra: object = {}) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: 'x',
      ownerReferences: Array.from({ length: count }, (_u, at) => ({ apiVersion: 'v1', kind: 'A', name: `o${at}`, uid: `o${at}` })),
      ...extra,
    },
  });
  it.each([
    ['without owners stays', owned(0), [], false, { action: 'keep' }],
    ['whose owner lives stays', owned(1), ['solid'], false, { action: 'keep' }],
    ['whose owner is gone goes', owned(1), ['absent'], false, { action: 'delete', propagationPolicy: 'Background' }],
    ['with one owner of two left is unlinked from the other', owned(2), ['solid', 'absent'], false, { action: 'unlink', uids: ['o1'] }],
    [
      'with dependents whose owner waits goes in the foreground',
      owned(1),
      ['waiting'],
      true,
      { action: 'delete', propagationPolicy: 'Foreground' },
    ],
    [
      'that is to orphan keeps that policy',
      owned(1, { finalizers: ['orphan'] }),
      ['absent'],
      false,
      { action: 'delete', propagationPolicy: 'Orphan' },
    ],
    ['without dependents whose owner waits goes', owned(1), ['waiting'], false, { action: 'delete', propagationPolicy: 'Background' }],
    ['with dependents whose owner is gone goes', owned(1), ['absent'], true, { action: 'delete', propagationPolicy: 'Background' }],
    [
      'with the foregroundDeletion finalizer keeps that policy',
      owned(1, { finalizers: ['foregroundDeletion'] }),
      ['absent'],
      false,
      { action: 'delete', propagationPolicy: 'Foreground' },
    ],
    [
      'in foreground deletion is not deleted again',
      owned(1, { deletionTimestamp: 'now', finalizers: ['foregroundDeletion'] }),
      ['absent'],
      false,
      { action: 'keep' },
    ],
    ['that is terminating keeps its owners', owned(2, { deletionTimestamp: 'now' }), ['solid', 'absent'], false, { action: 'keep' }],
    ['that is going already is left alone', owned(1, { deletionTimestamp: 'now' }), ['absent'], false, { action: 'keep' }],
  ] as const)('that %s', (_name, object, states, hasDependents, expected) => {
    expect(planCollection(object as never, ({ uid }) => states[Number(uid.slice(1))]!, hasDependents)).toEqual(expected);
  });
});
