// Validates ResourceClaims and their templates.
import { immutableFieldMessage, invalid, path, type FieldError } from '#apimachinery';
import { validateTemplateMetadata } from '../core/volume-validation.ts';
import { goSyntax } from '../go/syntax.ts';
import type { ValidationContext, Validation } from '../kind.ts';
import { equalAs } from '../schema/semantic-equality.ts';
import type { ResourceClaim, ResourceClaimTemplate } from '../types.ts';
import { validateAdminAccess, validateClaimSpec } from './claim-spec.ts';
import { validateClaimStatus } from './claim-status.ts';

const SPEC = path('spec');

/** Validates the requests' `adminAccess`. As in Kubernetes, the error has a ResourceClaim's field path even for a template. */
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

export const claimValidation: Validation<ResourceClaim> = {
  validate: ({ spec }, context) => [...validateAccess(spec, context), ...validateClaimSpec(SPEC, spec, context)],
  validateUpdate: (claim, old, context) => [...validateClaimSpec(SPEC, claim.spec, context), ...validateSameSpec(claim, old)],
  validateStatus: validateClaimStatus,
};

export const claimTemplateValidation: Validation<ResourceClaimTemplate> = {
  validate: (template, context) => [...validateAccess(template.spec.spec, context), ...validateTemplate(template, context)],
  validateUpdate: (template, old, context) => [...validateTemplate(template, context), ...validateSameSpec(template, old)],
};
