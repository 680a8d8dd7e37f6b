import { describe, expect, test } from 'vitest';
import { stepsOf } from '../kind-steps.ts';

// The expected values were recorded from this release.
const { cells, change, create } = stepsOf('1.33');

describe('RoleBinding', () => {
  test('bindings get API groups, show their subjects and never change their role', () => {
    const body = {
      metadata: { name: 'b', namespace: 'default' },
      roleRef: { kind: 'Role', name: 'r' },
      subjects: [
        { kind: 'User', name: 'eve' },
        { kind: 'ServiceAccount', name: 'sa', namespace: 'ns' },
      ],
    };
    const { object, errors } = create('rbac.authorization.k8s.io/v1', 'RoleBinding', body);
    expect(errors).toEqual([]);
    expect(cells('rbac.authorization.k8s.io/v1', 'RoleBinding', object)).toEqual(['b', 'Role/r', '0s', 'eve', '', 'ns/sa']);
    expect(change('rbac.authorization.k8s.io/v1', 'RoleBinding', body, (next) => (next.roleRef.name = 'other'))[0]).toBe(
      'roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"Role", Name:"other"}: cannot change roleRef',
    );
  });
});
