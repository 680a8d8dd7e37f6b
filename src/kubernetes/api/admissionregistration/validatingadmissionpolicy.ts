// ValidatingAdmissionPolicy and its binding: rules for writes in the expression language CEL (registry/admissionregistration).
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, integerColumn, nameColumn } from '../tables.ts';
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '../types.ts';
import { bindingColumns, defaultMatchResources, paramKindColumn } from './policy-parts.ts';
import { policyValidation, policyBindingValidation } from './policy-validation.ts';

export const validatingAdmissionPolicy = defineKind<ValidatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy',
  storageVersionHash: '6OxvlMmQ6is=',
  cachedOnDemand: true,
  subresources: [statusSubresource<ValidatingAdmissionPolicy>('ValidatingAdmissionPolicy')],
  strategy: {
    tracksGeneration: true,
    setDefaults({ spec: wanted }) {
      if (!wanted) return;
      wanted.failurePolicy ??= 'Fail';
      defaultMatchResources(wanted.matchConstraints);
    },
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    usesRegexps: true,
    ...policyValidation,
  },
  columns: [
    nameColumn(),
    integerColumn('Validations', 'How many rules it has.', ({ spec: wanted }) => wanted?.validations?.length ?? 0),
    paramKindColumn(),
    ageColumn(),
  ],
});

export const validatingAdmissionPolicyBinding = defineKind<ValidatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding',
  storageVersionHash: 'v9715VZqakg=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    setDefaults: ({ spec }) => defaultMatchResources(spec?.matchResources),
    ...policyBindingValidation,
  },
  columns: bindingColumns(),
});
