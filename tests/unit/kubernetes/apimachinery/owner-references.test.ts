import { expect, test } from 'vitest';
import { isControlledBy, newControllerRef } from '../../../../src/kubernetes/apimachinery/owner-references.ts';

const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { name: 'web', uid: 'one' } };

test.each([
  [{}, true],
  [{ uid: 'two' }, false],
  [{ controller: false }, false],
])('with %j in its reference, the owner is the controller: %s', (change, expected) => {
  expect(isControlledBy({ metadata: { ownerReferences: [{ ...newControllerRef(owner), ...change }] } }, owner)).toBe(expected);
});
