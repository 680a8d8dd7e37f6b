// The validation, defaults and table columns that the four RBAC kinds share (registry/rbac).
import {
  invalid,
  isPathSegmentName,
  notSupported,
  path,
  required,
  isDns1123Subdomain,
  semanticEqual,
  validateLabelSelector,
  type FieldError,
  type FieldPath,
  type KubeObject,
  type LabelSelector,
} from '#apimachinery';
import type { Column } from '../kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ClusterRole, PolicyRule, RoleRef, Subject } from '../types.ts';
import { goSyntax } from '../go/syntax.ts';

export const rbacGroup = 'rbac.authorization.k8s.io';

/** Validates the rules of a Role, if `namespaced` is true, or of a ClusterRole. */
export function validateRules(rules: readonly PolicyRule[] | undefined | null, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = [];
  (rules ?? []).forEach((rule, index) => {
    const at = path('rules').index(index);
    if (!rule.verbs?.length) errors.push(required(at.child('verbs'), 'verbs must contain at least one value'));
    if (rule.nonResourceURLs?.length) {
      if (namespaced)
        errors.push(invalid(at.child('nonResourceURLs'), rule.nonResourceURLs, 'namespaced rules cannot apply to non-resource URLs'));
      if (rule.apiGroups?.length || rule.resources?.length || rule.resourceNames?.length) {
        errors.push(
          invalid(at.child('nonResourceURLs'), rule.nonResourceURLs, 'rules cannot apply to both regular resources and non-resource URLs'),
        );
      }
      return;
    }
    if (!rule.apiGroups?.length) errors.push(required(at.child('apiGroups'), 'resource rules must supply at least one api group'));
    if (!rule.resources?.length) errors.push(required(at.child('resources'), 'resource rules must supply at least one resource'));
  });
  return errors;
}

function validateSubject(subject: Subject, namespaced: boolean, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  if (!subject.name) errors.push(required(at.child('name')));
  if (subject.kind === 'ServiceAccount') {
    if (subject.name) for (const message of isDns1123Subdomain(subject.name)) errors.push(invalid(at.child('name'), subject.name, message));
    if (subject.apiGroup) errors.push(notSupported(at.child('apiGroup'), subject.apiGroup, ['']));
    if (!namespaced && !subject.namespace) errors.push(required(at.child('namespace')));
  } else if (subject.kind === 'User' || subject.kind === 'Group') {
    if (subject.apiGroup !== rbacGroup) errors.push(notSupported(at.child('apiGroup'), subject.apiGroup ?? '', [rbacGroup]));
  } else errors.push(notSupported(at.child('kind'), subject.kind, ['ServiceAccount', 'User', 'Group']));
  return errors;
}

export type AnyBinding = KubeObject & { roleRef: RoleRef; subjects?: Subject[] };

export function validateBinding(binding: AnyBinding, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = [];
  const { roleRef } = binding;
  const kinds = namespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  if (roleRef.apiGroup !== rbacGroup) errors.push(notSupported(path('roleRef', 'apiGroup'), roleRef.apiGroup, [rbacGroup]));
  if (!kinds.includes(roleRef.kind)) errors.push(notSupported(path('roleRef', 'kind'), roleRef.kind, kinds));
  if (!roleRef.name) errors.push(required(path('roleRef', 'name')));
  else for (const message of isPathSegmentName(roleRef.name)) errors.push(invalid(path('roleRef', 'name'), roleRef.name, message));
  (binding.subjects ?? []).forEach((subject, index) => errors.push(...validateSubject(subject, namespaced, path('subjects').index(index))));
  return errors;
}

/** Validates an update to a binding, whose `roleRef` is immutable. */
export function validateBindingUpdate(binding: AnyBinding, old: AnyBinding, namespaced: boolean): FieldError[] {
  const errors = validateBinding(binding, namespaced);
  if (!semanticEqual(binding.roleRef, old.roleRef)) {
    const { apiGroup, kind, name } = binding.roleRef;
    const shown = goSyntax('rbac.RoleRef', { apiGroup, kind, name });
    errors.push(invalid(path('roleRef'), shown, 'cannot change roleRef'));
  }
  return errors;
}

/** Defaults the `apiGroup` of a binding's `roleRef` and of its User and Group subjects. */
export function defaultBinding(binding: AnyBinding): void {
  binding.roleRef.apiGroup ||= rbacGroup;
  for (const subject of binding.subjects ?? []) {
    if (!subject.apiGroup && (subject.kind === 'User' || subject.kind === 'Group')) subject.apiGroup = rbacGroup;
  }
}

const subjectsOf = (binding: AnyBinding, kind: string): string =>
  (binding.subjects ?? [])
    .filter((subject) => subject.kind === kind)
    .map((subject) => (kind === 'ServiceAccount' ? `${subject.namespace ?? ''}/${subject.name}` : subject.name))
    .join(', ');

export function bindingColumns<T extends AnyBinding>(): Column<T>[] {
  return [
    nameColumn(),
    textColumn('Role', 'The role it grants.', (object) => `${object.roleRef.kind}/${object.roleRef.name}`),
    ageColumn(),
    textColumn('Users', 'Users it grants the role to.', (object) => subjectsOf(object, 'User'), 1),
    textColumn('Groups', 'Groups it grants the role to.', (object) => subjectsOf(object, 'Group'), 1),
    textColumn('ServiceAccounts', 'Service accounts it grants the role to.', (object) => subjectsOf(object, 'ServiceAccount'), 1),
  ];
}

export function roleColumns<T extends KubeObject>(): Column<T>[] {
  return [
    nameColumn(),
    {
      name: 'Created At',
      type: 'date',
      format: '',
      description: 'Time of creation.',
      priority: 0,
      value: (object) => object.metadata.creationTimestamp ?? '',
    },
  ];
}

/** Checks that an aggregation rule has at least one selector, and that all are valid. */
export function validateAggregation(rule: ClusterRole['aggregationRule']): FieldError[] {
  if (!rule) return [];
  const at = path('aggregationRule', 'clusterRoleSelectors');
  if (!rule.clusterRoleSelectors?.length) return [required(at, 'at least one clusterRoleSelector required if aggregationRule is non-nil')];
  return rule.clusterRoleSelectors.flatMap((selector, index) => {
    const errors = validateLabelSelector(selector as LabelSelector, at.index(index));
    return errors.length ? [...errors, invalid(at.index(index), null, 'invalid label selector.')] : [];
  });
}
