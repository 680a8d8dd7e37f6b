// A ResourceClaim requests devices, and a ResourceClaimTemplate describes a claim for each pod (registry/resource).
// The lab stores and validates them, but it has no allocator.
import { immutableFieldMessage, invalid, path, type FieldError } from '#apimachinery';
import { validateTemplateMetadata } from '../core/volume-validation.ts';
import { defineKind } from '../define-kind.ts';
import { goSyntax } from '../go/syntax.ts';
import type { Subresource, ValidationContext } from '../kind.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ResourceClaim, ResourceClaimTemplate } from '../types.ts';
import { defaultClaimSpec, validateAdminAccess, validateClaimSpec } from './claim-spec.ts';
import { dropDeallocatedDevices, validateClaimStatus } from './claim-status.ts';
import { warnOnCreate } from './device-rules.ts';

const SPEC = path('spec');

/** Kubernetes names the claim's path for a template too. */
const validateAccess = ({ devices }: ResourceClaim['spec'], context: ValidationContext): FieldError[] =>
  validateAdminAccess(
    SPEC.child('devices', 'requests'),
    devices?.requests?.map(({ exactly }) => exactly),
    context,
  );

const validateSameSpec = <T extends ResourceClaim | ResourceClaimTemplate>({ kind, spec }: T, old: T): FieldError[] =>
  equalAs(`resource.v1.${kind}Spec`, spec, old.spec) ? [] : [invalid(SPEC, goSyntax(`resource.${kind}Spec`, spec), immutableFieldMessage)];

const validateTemplate = ({ spec }: ResourceClaimTemplate, context: ValidationContext): FieldError[] => [
  ...validateTemplateMetadata(spec.metadata, SPEC.child('metadata')),
  ...validateClaimSpec(SPEC.child('spec'), spec.spec, context),
];

function claimStatus(): Subresource<ResourceClaim> {
  const status = statusSubresource<ResourceClaim>('ResourceClaim', validateClaimStatus, [
    'labels',
    'annotations',
    'finalizers',
    'ownerReferences',
  ]);
  return {
    ...status,
    strategy: {
      ...status.strategy,
      prepareForUpdate(claim, old, context) {
        status.strategy!.prepareForUpdate(claim, old, context);
        dropDeallocatedDevices(claim, old);
      },
    },
  };
}

function stateOf({ metadata, status }: ResourceClaim): string {
  const states = [metadata.deletionTimestamp && 'deleted', status?.allocation && 'allocated', status?.reservedFor && 'reserved'];
  return states.filter(Boolean).join() || 'pending';
}

export const resourceClaim = defineKind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  schema: 'io.k8s.api.resource.v1.ResourceClaim',
  storageVersionHash: 'EJAWH5WrAYg=',
  cachedOnDemand: true,
  subresources: [claimStatus()],
  strategy: {
    usesRegexps: true,
    setDefaults: ({ spec }) => defaultClaimSpec(spec),
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate: ({ spec }, context) => [...validateAccess(spec, context), ...validateClaimSpec(SPEC, spec, context)],
    validateUpdate: (claim, old, context) => [...validateClaimSpec(SPEC, claim.spec, context), ...validateSameSpec(claim, old)],
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), textColumn('State', 'Whether the claim is pending, allocated, reserved or deleted.', stateOf), ageColumn()],
});

export const resourceClaimTemplate = defineKind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  schema: 'io.k8s.api.resource.v1.ResourceClaimTemplate',
  storageVersionHash: '24m0okHrUtk=',
  cachedOnDemand: true,
  strategy: {
    usesRegexps: true,
    setDefaults: ({ spec }) => defaultClaimSpec(spec.spec),
    validate: (template, context) => [...validateAccess(template.spec.spec, context), ...validateTemplate(template, context)],
    validateUpdate: (template, old, context) => [...validateTemplate(template, context), ...validateSameSpec(template, old)],
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), ageColumn()],
});
