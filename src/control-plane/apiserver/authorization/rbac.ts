/**
 * The RBAC authorizer. Bindings from the watch caches are indexed by subject, and the index is rebuilt when one changes. Roles are looked
 * up by name, so changes to them apply immediately.
 */
import { kindByGroupKind, storageKey, type Kind, type PolicyRule, type RoleRef, type Subject } from '#api';
import type { KubeObject } from '#apimachinery';
import type { User } from '../authentication/user.ts';
import type { WatchCache } from '../watch-cache/cache.ts';
import type { WatchCaches } from '../watch-cache/caches.ts';
import type { Attributes, Decision } from './attributes.ts';
import { ruleAllows } from './rules.ts';

const rbacGroup = 'rbac.authorization.k8s.io';

type Binding = KubeObject & { roleRef: RoleRef; subjects?: Subject[] };
type Role = KubeObject & { rules?: PolicyRule[] };

/** A rule that applies to a user, and the binding it comes from. */
export interface BoundRule {
  readonly rule: PolicyRule;
  /** The binding, described as in `ClusterRoleBinding "x" of ClusterRole "y" to Group "z"`. */
  readonly origin: string;
  readonly binding: Binding;
  readonly role: Role;
}

export interface RbacRules {
  /** Visits a user's rules in a namespace ('' for cluster-wide rules only) until the callback returns true. */
  visit(user: User, namespace: string, visit: (bound: BoundRule) => boolean): void;
  /** Returns a user's rules from every namespace. */
  allOf(user: User): BoundRule[];
  /** Returns a user's bindings that apply in a namespace, but whose role doesn't exist. */
  danglingBindings(user: User, namespace: string): Binding[];
  authorize(attributes: Attributes): Decision;
}

interface IndexedBinding {
  readonly binding: Binding;
  readonly origin: string;
}
type BindingIndex = Map<string, IndexedBinding[]>;

function subjectKey(subject: Subject, namespace: string): string {
  if (subject.kind === 'User') return `User/${subject.name}`;
  if (subject.kind === 'Group') return `Group/${subject.name}`;
  return `User/system:serviceaccount:${subject.namespace ?? namespace}:${subject.name}`;
}

const keysOf = ({ name, groups }: User): string[] => [`User/${name}`, ...groups.map((group) => `Group/${group}`)];

function subjectText(subject: Subject): string {
  return subject.kind === 'ServiceAccount'
    ? `ServiceAccount "${subject.name}/${subject.namespace ?? ''}"`
    : `${subject.kind} "${subject.name}"`;
}

function indexBindings(cache: WatchCache): BindingIndex {
  const index: BindingIndex = new Map();
  for (const version of cache.list()) {
    const binding = version.object as Binding;
    const { kind, metadata, roleRef } = binding;
    const namespace = metadata.namespace ?? '';
    const name = namespace ? `${metadata.name}/${namespace}` : metadata.name;
    for (const subject of binding.subjects ?? []) {
      const key = namespace ? `${namespace}|${subjectKey(subject, namespace)}` : subjectKey(subject, namespace);
      const entries = index.get(key) ?? [];
      entries.push({ binding, origin: `${kind} "${name}" of ${roleRef.kind} "${roleRef.name}" to ${subjectText(subject)}` });
      index.set(key, entries);
    }
  }
  return index;
}

/** Returns a getter that rebuilds the index whenever the cache has changed. */
function followingIndex(cache: WatchCache): () => BindingIndex {
  let index: BindingIndex = new Map();
  let generation = -1;
  return () => {
    if (cache.generation !== generation) {
      index = indexBindings(cache);
      generation = cache.generation;
    }
    return index;
  };
}

function requireKind(name: string): Kind {
  const kind = kindByGroupKind(rbacGroup, name);
  if (!kind) throw new Error(`the kind ${name} is not registered`);
  return kind;
}

/** Builds the error text that names each missing role of these bindings once. Returns '' if there are no bindings. */
export function missingRolesMessage(bindings: readonly Binding[], resource?: string): string {
  const messages = new Set(
    bindings.map(({ roleRef }) => `${resource ?? roleRef.kind.toLowerCase()}.${rbacGroup} "${roleRef.name}" not found`),
  );
  const list = [...messages].join(', ');
  return messages.size > 1 ? `[${list}]` : list;
}

export function createRbac(caches: WatchCaches): RbacRules {
  const clusterRole = requireKind('ClusterRole');
  const role = requireKind('Role');
  const clusterBindings = followingIndex(caches.of(requireKind('ClusterRoleBinding')));
  const bindings = followingIndex(caches.of(requireKind('RoleBinding')));
  const roleOf = (reference: RoleRef, namespace: string): Role | undefined => {
    const kind = reference.kind === 'ClusterRole' ? clusterRole : role;
    const found = caches.of(kind).get(storageKey(kind, reference.name, kind === role ? namespace : ''));
    return found?.object as Role | undefined;
  };
  const visitBindings = (entries: readonly IndexedBinding[] | undefined, visit: (bound: BoundRule) => boolean): boolean => {
    for (const { binding, origin } of entries ?? []) {
      const found = roleOf(binding.roleRef, binding.metadata.namespace ?? '');
      if (found?.rules?.some((rule) => visit({ rule, origin, binding, role: found }))) return true;
    }
    return false;
  };
  const visit: RbacRules['visit'] = (user, namespace, take) => {
    const keys = keysOf(user);
    const everywhere = clusterBindings();
    for (const key of keys) if (visitBindings(everywhere.get(key), take)) return;
    if (!namespace) return;
    const here = bindings();
    for (const key of keys) if (visitBindings(here.get(`${namespace}|${key}`), take)) return;
  };
  const danglingBindings: RbacRules['danglingBindings'] = (user, namespace) => {
    const keys = keysOf(user);
    const entries = [...keys.map((key) => clusterBindings().get(key)), ...keys.map((key) => bindings().get(`${namespace}|${key}`))];
    const applying = new Set(entries.flatMap((each = []) => each.map(({ binding }) => binding)));
    return [...applying].filter(({ roleRef }) => !roleOf(roleRef, namespace));
  };
  return {
    visit,
    danglingBindings,
    allOf(user) {
      const [keys, all] = [keysOf(user), [] as BoundRule[]];
      const take = (bound: BoundRule): boolean => {
        all.push(bound);
        return false;
      };
      visit(user, '', take);
      for (const [key, entries] of bindings()) if (keys.includes(key.slice(key.indexOf('|') + 1))) visitBindings(entries, take);
      return all;
    },
    authorize(attributes) {
      let reason = '';
      const namespace = attributes.isResource ? attributes.namespace : '';
      visit(attributes.user, namespace, ({ rule, origin }) => {
        if (!ruleAllows(rule, attributes)) return false;
        reason = `RBAC: allowed by ${origin}`;
        return true;
      });
      if (reason) return { allowed: true, reason };
      const missing = missingRolesMessage(danglingBindings(attributes.user, namespace));
      return { allowed: false, reason: missing && `RBAC: ${missing}` };
    },
  };
}
