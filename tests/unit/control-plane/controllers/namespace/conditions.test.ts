import { expect, test } from 'vitest';
import { namespaceConditions } from '../../../../../src/control-plane/controllers/namespace/conditions.ts';

const nothing = { byResource: new Map(), byFinalizer: new Map(), discoveryFailures: [], deletionFailures: [] };

test('an empty namespace has five false conditions', () => {
  expect(namespaceConditions(undefined, nothing, 'now').map(({ type, status, reason }) => `${type} ${status} ${reason}`)).toEqual([
    'NamespaceDeletionDiscoveryFailure False ResourcesDiscovered',
    'NamespaceDeletionGroupVersionParsingFailure False ParsedGroupVersions',
    'NamespaceDeletionContentFailure False ContentDeleted',
    'NamespaceContentRemaining False ContentRemoved',
    'NamespaceFinalizersRemaining False ContentHasNoFinalizers',
  ]);
});

test('remaining content is sorted, and changes only its own condition', () => {
  const byResource = new Map([
    ['pods.', 2],
    ['jobs.batch', 1],
  ]);
  const conditions = namespaceConditions(namespaceConditions(undefined, nothing, 'earlier'), { ...nothing, byResource }, 'now');
  expect(conditions.filter(({ lastTransitionTime }) => lastTransitionTime === 'now')).toMatchObject([
    {
      reason: 'SomeResourcesRemain',
      message: 'Some resources are remaining: jobs.batch has 1 resource instances, pods. has 2 resource instances',
    },
  ]);
});
