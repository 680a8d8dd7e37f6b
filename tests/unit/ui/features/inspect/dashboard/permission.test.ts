import { expect, test } from 'vitest';
import { accessTo } from '../../../../../../src/ui/features/inspect/dashboard/permission.svelte.ts';
import { shownOf } from './shown.ts';

test.each([
  ['pods', '', 'shop'],
  ['ingresses', 'networking.k8s.io', 'shop'],
  ['nodes', '', ''],
])('access to %s is asked in the group "%s" and the namespace "%s"', (resource, group, namespace) => {
  expect(accessTo({ ...shownOf(resource), namespace: 'shop' }, 'delete')).toEqual({
    verb: 'delete',
    group,
    resource,
    namespace,
    name: 'web',
  });
});
