/**
 * Prevents privilege escalation (registry/rbac policybased storage). Writing a role requires all of its permissions or the `escalate` verb.
 * Writing a binding requires all of the role's permissions or the `bind` verb.
 */
import { kindByGroupKind, storageKey, type Kind, type PolicyRule, type RoleRef } from '#api';
import { deepEqual, failure, forbidden, notFound, type KubeObject } from '#apimachinery';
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

type Role = KubeObject & { rules?: PolicyRule[]; aggregationRule?: { clusterRoleSelectors?: unknown[] } };
type Binding = KubeObject & { roleRef: RoleRef; subjects?: unknown };

const ALL_PERMISSIONS: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

const isRoleKind = (kind: string): boolean => kind === 'Role' || kind === 'ClusterRole';
const aggregates = (role: Role | undefined): boolean => Boolean(role?.aggregationRule?.clusterRoleSelectors?.length);

function checkRole(core: Core, user: User, kind: Kind, role: Role, old: Role | undefined): void {
  const { name, namespace = '' } = role.metadata;
  if (old && deepEqual(role.rules ?? [], old.rules ?? []) && deepEqual(role.aggregationRule, old.aggregationRule)) return;
  if (may(core, user, 'escalate', kind.plural, namespace, name)) return;
  requireRules(core, user, kind, role, role.rules ?? []);
  // An aggregationRule can collect the rules of any ClusterRole.
  if ((aggregates(role) || aggregates(old)) && missingRules(core, user, '', ALL_PERMISSIONS).length > 0)
    throw forbidden({ group: rbacGroup, resource: kind.plural }, name, 'must have cluster-admin privileges to use the aggregationRule');
}

/** Locates the role whose rules the writer of a binding must hold. Returns undefined if the writer has the `bind` verb for it. */
function roleToCheck(core: Core, user: User, { roleRef, metadata }: Binding): { kind: Kind; key: string } | undefined {
  const { namespace = '' } = metadata;
  const kind = kindByGroupKind(rbacGroup, roleRef.kind)!;
  if (may(core, user, 'bind', kind.plural, namespace, roleRef.name)) return undefined;
  return { kind, key: storageKey(kind, roleRef.name, roleRef.kind === 'Role' ? namespace : '') };
}

function checkBinding(core: Core, user: User, kind: Kind, binding: Binding, old: Binding | undefined): void {
  const { roleRef } = binding;
  if (old && deepEqual(binding.subjects ?? [], old.subjects ?? []) && deepEqual(roleRef, old.roleRef)) return;
  // Respond with 500 rather than 422, as Kubernetes does: it looks up the role before it validates the binding.
  if (!isRoleKind(roleRef.kind)) throw failure(500, '', `unsupported role reference kind: ${JSON.stringify(roleRef.kind ?? '')}`);
  const bound = roleToCheck(core, user, binding);
  if (!bound) return;
  const role = core.caches.of(bound.kind).get(bound.key);
  // A missing role could get any rules later. As in Kubernetes, the error names the binding's resource instead of the role's.
  if (!role) throw notFound({ group: rbacGroup, resource: kind.plural }, roleRef.name);
  requireRules(core, user, kind, binding, (role.object as Role).rules ?? []);
}

/** Throws 403 unless the writer of `object` holds all of the rules. */
function requireRules(core: Core, user: User, kind: Kind, object: KubeObject, rules: readonly PolicyRule[]): void {
  const namespace = object.metadata.namespace ?? '';
  const missing = missingRules(core, user, namespace, rules);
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

/** Refuses a write that would grant more than the writer has. Throws 403, or 404 for a binding to a missing role. */
export function forbidEscalation(core: Core, user: User, kind: Kind, object: KubeObject, old: KubeObject | undefined): void {
  if (kind.group !== rbacGroup || user.groups.includes('system:masters')) return;
  if (isRoleKind(kind.kind)) checkRole(core, user, kind, object, old);
  else checkBinding(core, user, kind, object as Binding, old as Binding | undefined);
}

/**
 * Lets the cache catch up if only etcd has the role of a new binding. A manifest often creates a role and binds it at once, and the two
 * requests may reach different API servers.
 */
export async function waitForBoundRole(core: Core, user: User, kind: Kind, object: KubeObject): Promise<void> {
  const { roleRef } = object as Partial<Binding>;
  if (kind.group !== rbacGroup || !roleRef?.name || !isRoleKind(roleRef.kind)) return;
  const bound = roleToCheck(core, user, object as Binding);
  if (!bound || core.caches.of(bound.kind).get(bound.key)) return;
  const stored = await core.store.get(bound.kind, bound.key);
  if (stored) await core.caches.of(bound.kind).waitFor(stored.modRevision);
}
