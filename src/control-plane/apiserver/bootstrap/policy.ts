/** Shorthand builders for the default RBAC rules, roles and bindings. */
import type { ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, Subject } from '#api';
import { availableIn, type Availability, type Change, type Release } from '#releases';

export const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

const split = (text: string): string[] => (text === '' ? [] : text.split(' '));

/** Builds a rule from space-separated lists: rule('get list watch', 'apps', 'deployments'). The group 'core' stands for ''. */
export function rule(verbs: string, groups: string, resources: string, names = ''): PolicyRule {
  const apiGroups = split(groups).map((group) => (group === 'core' ? '' : group));
  return { verbs: split(verbs), apiGroups, resources: split(resources), ...(names && { resourceNames: split(names) }) };
}

/** Marks rules or objects as existing only in Kubernetes releases that have `change`. `inRelease` filters by the mark. */
export const since = <T extends object>(change: Change, ...entries: T[]): T[] => entries.map((entry) => ({ ...entry, since: change }));

/** Marks rules as existing only in Kubernetes releases before `change`. */
export const until = <T extends object>(change: Change, ...entries: T[]): T[] => entries.map((entry) => ({ ...entry, until: change }));

/** Returns a rule's variants for the Kubernetes releases before and after `change`. */
export const changedBy = (change: Change, make: (isNew: boolean) => PolicyRule): (PolicyRule & Availability)[] => [
  { ...make(false), until: change },
  { ...make(true), since: change },
];

/** Filters roles or bindings, and the rules inside them, down to those that exist in a Kubernetes release. */
export function inRelease<T extends object>(release: Release, entries: readonly T[]): T[] {
  return availableIn(release, entries as readonly (Availability & { rules?: PolicyRule[] })[]).map(
    ({ since: _since, until: _until, ...entry }) => (entry.rules ? { ...entry, rules: inRelease(release, entry.rules) } : entry) as T,
  );
}

/** A rule over non-resource paths. */
export function paths(verbs: string, urls: string): PolicyRule {
  return { verbs: split(verbs), nonResourceURLs: split(urls) };
}

const apiVersion = 'rbac.authorization.k8s.io/v1';
const apiGroup = 'rbac.authorization.k8s.io';
const bootstrapMeta = (
  name: string,
  labels: Record<string, string> = {},
): { name: string; annotations: Record<string, string>; labels: Record<string, string> } => ({
  name,
  annotations: { [AUTOUPDATE]: 'true' },
  labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
});

export function clusterRole(name: string, rules: readonly PolicyRule[], labels: Record<string, string> = {}): ClusterRole {
  return { kind: 'ClusterRole', apiVersion, metadata: bootstrapMeta(name, labels), rules: [...rules] } as ClusterRole;
}

/** Builds an aggregated ClusterRole with initial rules, which the aggregation controller then maintains. */
export function aggregatedRole(
  name: string,
  aggregateLabel: string,
  rules: readonly PolicyRule[],
  labels: Record<string, string> = {},
): ClusterRole {
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { [aggregateLabel]: 'true' } }] };
  return { ...clusterRole(name, rules, labels), aggregationRule };
}

/** Subjects by kind: user('x'), group('y'), account('kube-system', 'z'). */
export const user = (name: string): Subject => ({ kind: 'User', name, apiGroup });
export const group = (name: string): Subject => ({ kind: 'Group', name, apiGroup });
export const account = (namespace: string, name: string): Subject => ({ kind: 'ServiceAccount', name, namespace });

export function clusterBinding(roleName: string, subjects: readonly Subject[], name = roleName): ClusterRoleBinding {
  const roleRef = { apiGroup, kind: 'ClusterRole', name: roleName };
  return {
    kind: 'ClusterRoleBinding',
    apiVersion,
    metadata: bootstrapMeta(name),
    ...(subjects.length > 0 && { subjects }),
    roleRef,
  } as ClusterRoleBinding;
}

export function namespacedRole(namespace: string, name: string, rules: readonly PolicyRule[]): Role {
  return { kind: 'Role', apiVersion, metadata: { ...bootstrapMeta(name), namespace }, rules: [...rules] } as Role;
}

export function namespacedBinding(namespace: string, name: string, roleName: string, subjects: readonly Subject[]): RoleBinding {
  const roleRef = { apiGroup, kind: 'Role', name: roleName };
  return {
    kind: 'RoleBinding',
    apiVersion,
    metadata: { ...bootstrapMeta(name), namespace },
    subjects: [...subjects],
    roleRef,
  } as RoleBinding;
}
