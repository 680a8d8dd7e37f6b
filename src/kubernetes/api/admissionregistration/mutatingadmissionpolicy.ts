// MutatingAdmissionPolicy and its binding: changes to written objects in the expression language CEL (registry/admissionregistration).
import { CEL_PATCH_TYPES, invalid, path, required, type FieldError, type FieldPath } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { validateEnum } from '../field-rules.ts';
import type { ValidationContext } from '../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../tables.ts';
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding } from '../types.ts';
import { validateExpression, type CelScope, type MatchResources } from './matching.ts';
import { bindingColumns, defaultMatchResources, paramKindColumn } from './policy-parts.ts';
import { validateSharedBinding, validateSharedSpec } from './policy-validation.ts';

type Mutation = NonNullable<NonNullable<MutatingAdmissionPolicy['spec']>['mutations']>[number];

const at = path('spec');
const PATCH_TYPES = [
  { name: 'ApplyConfiguration', field: 'applyConfiguration', result: 'Object' },
  { name: 'JSONPatch', field: 'jsonPatch', result: 'list(JSONPatch)' },
] as const;

const validateChoice = (field: FieldPath, value: string | undefined, supported: readonly string[]): FieldError[] =>
  value ? validateEnum(field, value, supported) : [required(field)];

/** A deletion has no object to change. */
const refuseDeletions = (match: MatchResources | undefined, field: FieldPath): FieldError[] =>
  (match?.resourceRules ?? [])
    .flatMap(({ operations }) => operations ?? [])
    .flatMap((operation) => validateEnum(field.child('resourceRules', 'operations'), operation, ['*', 'CONNECT', 'CREATE', 'UPDATE']));

function validateMutation(mutation: Mutation, place: FieldPath, scope: CelScope): FieldError[] {
  const chosen = PATCH_TYPES.find(({ name }) => name === mutation.patchType);
  if (!chosen) return validateChoice(place.child('patchType'), mutation.patchType, ['ApplyConfiguration', 'JSONPatch']);
  const { name, field, result } = chosen;
  const others = PATCH_TYPES.filter((type) => type !== chosen && mutation[type.field]).map((type) =>
    invalid(place.child(type.field), `{${type.field}}`, `must not be specified when patchType is ${name}`),
  );
  if (!mutation[field]) return [required(place.child(field), `must be specified when patchType is ${name}`), ...others];
  const [text, textAt] = [mutation[field].expression?.trim(), place.child(field, 'expression')];
  return [...(text ? validateExpression(textAt, text, scope, result) : [required(textAt)]), ...others];
}

function validatePolicy({ spec = {} }: MutatingAdmissionPolicy, context: ValidationContext): FieldError[] {
  const { errors, scope } = validateSharedSpec(spec, context, refuseDeletions(spec.matchConstraints, at.child('matchConstraints')));
  const patchScope = { ...scope, names: [...scope.names, CEL_PATCH_TYPES] };
  if (!spec.mutations?.length) errors.push(required(at.child('mutations'), 'mutations must contain at least one item'));
  return [
    ...errors,
    ...(spec.mutations ?? []).flatMap((mutation, index) => validateMutation(mutation, at.child('mutations').index(index), patchScope)),
    ...validateChoice(at.child('reinvocationPolicy'), spec.reinvocationPolicy, ['IfNeeded', 'Never']),
  ];
}

const validateBinding = ({ spec }: MutatingAdmissionPolicyBinding): FieldError[] => [
  ...validateSharedBinding(spec),
  ...refuseDeletions(spec?.matchResources, at.child('matchResources')),
];

export const mutatingAdmissionPolicy = defineKind<MutatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicy',
  plural: 'mutatingadmissionpolicies',
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy',
  storageVersionHash: 'mHCkTKpUTrE=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    setDefaults({ spec }) {
      if (!spec) return;
      spec.failurePolicy ??= 'Fail';
      defaultMatchResources(spec.matchConstraints);
    },
    usesRegexps: true,
    validate: validatePolicy,
    validateUpdate: (object, _old, context) => validatePolicy(object, context),
  },
  columns: [
    nameColumn(),
    integerColumn('Mutations', 'How many changes it makes.', ({ spec }) => spec?.mutations?.length ?? 0),
    paramKindColumn(),
    ageColumn(),
  ],
});

export const mutatingAdmissionPolicyBinding = defineKind<MutatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicyBinding',
  plural: 'mutatingadmissionpolicybindings',
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding',
  storageVersionHash: 'ZKgZT1uTmZ0=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    setDefaults: ({ spec }) => defaultMatchResources(spec?.matchResources),
    validate: validateBinding,
    validateUpdate: validateBinding,
  },
  columns: bindingColumns(),
});
