import { expect, test } from 'vitest';
import type { ShownObject } from '../../../../../../src/ui/features/inspect/dashboard/context.ts';
import { resourceOf } from '../../../../../../src/ui/features/inspect/dashboard/resources.ts';
import { originsOf } from '../../../../../../src/ui/features/inspect/dashboard/why.ts';

const shown = (plural: string, object: object): ShownObject => ({
  resource: resourceOf(plural)!,
  namespace: 'default',
  name: 'it',
  object: { metadata: { name: 'it' }, ...object },
});

test('any object has its last writer', () => {
  const managedFields = [
    { manager: 'kubectl-create', time: '2026-01-05T09:00:00Z' },
    { manager: 'kube-controller-manager', time: '2026-01-05T09:09:00Z', subresource: 'status' },
    { manager: 'kubectl-scale', time: '2026-01-05T09:05:00Z' },
  ];
  const set = shown('replicasets', { metadata: { name: 'it', managedFields } });
  expect(originsOf(set).map(({ sentence }) => sentence(''))).toEqual(['kubectl-scale last changed it at 09:05:00.']);
});
