/** A user, its requests, and the RBAC objects that allow them. */
import type { KubeObject } from '#apimachinery';
import type { Attributes } from '../../../../../src/control-plane/apiserver/authorization/attributes.ts';
import { make } from '../lab/objects.ts';

export const rbac = '/apis/rbac.authorization.k8s.io/v1';
export const student = { name: 'student', groups: ['students'] };

/** Builds a binding that is named after its role. It's a RoleBinding if it has a namespace. */
export function bindingOf(
  { kind, metadata: { name } }: KubeObject,
  namespace?: string,
  subject: object = { kind: 'User', name: student.name },
): KubeObject {
  const fields = { roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name }, subjects: [subject] };
  return namespace ? make('RoleBinding', { name, namespace }, fields) : make('ClusterRoleBinding', name, fields);
}

/** Returns the objects that grant these rules to `student` in the whole cluster. */
export function grant(...rules: object[]): KubeObject[] {
  const role = make('ClusterRole', 'granted', { rules });
  return [role, bindingOf(role)];
}

/** Describes a request of `student` in `default`. `target` is `RESOURCE/SUBRESOURCE`, or a path that starts with a slash. */
export function accessTo(verb: string, target: string, more: Partial<Attributes> = {}): Attributes {
  const isResource = !target.startsWith('/');
  const [resource = '', subresource = ''] = isResource ? target.split('/') : [];
  const [namespace, path] = isResource ? ['default', ''] : ['', target];
  return { user: student, verb, isResource, namespace, group: '', version: 'v1', resource, subresource, name: '', path, ...more };
}
