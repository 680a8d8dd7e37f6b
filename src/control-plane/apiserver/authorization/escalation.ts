/**
 * Prevents privilege escalation (registry/rbac policybased storage). Writing a role requires all of its permissions or the `escalate` verb.
 * Writing a binding requires all of the role's permissions or the `bind` verb.
 */
import { kindByGroupKind, storageKey, type Kind, type PolicyRule, type RoleRef } from '#api';
import { deepEqual, failure, forbidden, type KubeObject } from '#apimachinery';
import type { User } from '../authentication/user.ts';
import type { Core } from '../core.ts';
import type { Attributes } from './attributes.ts';
import { describePermissions, missingPermissions } from './permissions.ts';
import { missingRolesMessage } from './rbac.ts';

const rbacGroup = 'rbac.authorization.k8s.io';

/** The rules among `wanted` that the user does not have in the namespace. */
function missingRules(core: Core, user: User, namespace: string, wanted: readonly PolicyRule[]): PolicyRule[] {
  const owned: PolicyRule[] = [];
  core.rules.visit(user, namespace, ({ rule }) => {
    owned.push(rule);
    return false;
  });
  return missingPermissions(owned, wanted);
}

function may(core: Core, user: User, verb: string, resource: string, namespace: string, name: string): boolean {
  const attributes: Attributes = {
    user,
    verb,
    isResource: true,
    namespace,
    group: rbacGroup,
    version: 'v1',
    resource,
    subresource: '',
    name,
    path: '',
  };
  return core.authorizer.authorize(attributes).allowed;
}

type Role = KubeObject & { rules?: PolicyRule[]; aggregationRule?: unknown };
type Binding = KubeObject & { roleRef: RoleRef; subjects?: unknown };

function rulesOfReference(core: Core, reference: RoleRef, namespace: string): readonly PolicyRule[] {
  const kind = kindByGroupKind(rbacGroup, reference.kind);
  const found = kind && core.caches.of(kind).get(storageKey(kind, reference.name, kind.scope === 'Namespaced' ? namespace : ''));
  return (found?.object as Role | undefined)?.rules ?? [];
}

/**
 * Returns the rules that the writer must hold. There are none if the write changes no permissions, or the writer may `escalate` or `bind`.
 */
function grantedRules(core: Core, user: User, kind: Kind, object: KubeObject, old: KubeObject | undefined): readonly PolicyRule[] {
  const namespace = object.metadata.namespace ?? '';
  const { name } = object.metadata;
  if (kind.kind === 'Role' || kind.kind === 'ClusterRole') {
    const role = object as Role;
    if (old && deepEqual(role.rules ?? [], (old as Role).rules ?? []) && deepEqual(role.aggregationRule, (old as Role).aggregationRule))
      return [];
    return may(core, user, 'escalate', kind.plural, namespace, name) ? [] : (role.rules ?? []);
  }
  const binding = object as Binding;
  if (old && deepEqual(binding.subjects ?? [], (old as Binding).subjects ?? []) && deepEqual(binding.roleRef, (old as Binding).roleRef))
    return [];
  // Respond with 500 rather than 422, as Kubernetes does: it looks up the role before it validates the binding.
  if (binding.roleRef.kind !== 'ClusterRole' && binding.roleRef.kind !== 'Role')
    throw failure(500, '', `unsupported role reference kind: ${JSON.stringify(binding.roleRef.kind ?? '')}`);
  const resource = binding.roleRef.kind === 'ClusterRole' ? 'clusterroles' : 'roles';
  return may(core, user, 'bind', resource, namespace, binding.roleRef.name) ? [] : rulesOfReference(core, binding.roleRef, namespace);
}

/** Refuses a write that would grant more than the writer has. Throws 403. */
export function forbidEscalation(core: Core, user: User, kind: Kind, object: KubeObject, old: KubeObject | undefined): void {
  if (kind.group !== rbacGroup || user.groups.includes('system:masters')) return;
  const namespace = object.metadata.namespace ?? '';
  const missing = missingRules(core, user, namespace, grantedRules(core, user, kind, object, old));
  if (missing.length === 0) return;
  const groups = user.groups.map((group) => `"${group}"`).join(' ');
  const detail = `user "${user.name}" (groups=[${groups}]) is attempting to grant RBAC permissions not currently held:\n${describePermissions(missing)}`;
  // If a role that the user is bound to doesn't exist, the "not found" text starts with the resource being written (`kind.plural`) instead
  // of the role's own kind, as it does in Kubernetes.
  const unresolved = missingRolesMessage(core.rules.danglingBindings(user, namespace), kind.plural);
  throw forbidden(
    { group: rbacGroup, resource: kind.plural },
    object.metadata.name,
    detail + (unresolved && `; resolution errors: [${unresolved}]`),
  );
}
