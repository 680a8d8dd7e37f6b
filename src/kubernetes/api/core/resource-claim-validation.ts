// Validates a pod's ResourceClaim references in its spec, containers and status.
import {
  duplicate,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  notFoundField,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateFormat, validateRequired } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { Pod, PodSpec, ResourceRequirements } from '../types.ts';

type Claims = PodSpec['resourceClaims'];

export function validatePodClaims({ resourceClaims = [] }: PodSpec, at: FieldPath): FieldError[] {
  const names = new Set<string>();
  return resourceClaims.flatMap((claim, index) => {
    const field = at.index(index);
    const { name } = claim;
    const errors =
      name && names.has(name) ? [duplicate(field.child('name'), name)] : validateRequired(field.child('name'), name, isDns1123Label);
    names.add(name);
    const sources = (['resourceClaimName', 'resourceClaimTemplateName'] as const).filter((source) => claim[source] !== undefined);
    const detail = sources.length
      ? 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified'
      : 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`';
    if (sources.length !== 1) errors.push(invalid(field, goSyntax('PodResourceClaim', claim), detail));
    return [...errors, ...sources.flatMap((source) => validateFormat(field.child(source), claim[source], isDns1123Subdomain))];
  });
}

/** Validates a container's `resources.claims`. A container uses either a whole claim or some of its requests, but not both. */
export function validateClaimUses(resources: ResourceRequirements | undefined, claims: Claims, at: FieldPath): FieldError[] {
  if (!resources?.claims) return [];
  const known = [...new Set(claims?.map(({ name }) => name).filter(Boolean))].sort();
  const [used, usedNames] = [new Set<string>(), new Set<string>()];
  return resources.claims.flatMap(({ name, request }, index) => {
    const field = at.child('claims').index(index);
    if (!name) return [required(field)];
    const key = request ? `${name}/${request}` : name;
    const errors = validateFormat(field.child('request'), request, isDns1123Label);
    if ((request ? used : usedNames).has(name)) errors.push(duplicate(field, name));
    else if (used.has(key)) errors.push(duplicate(field, key));
    used.add(key);
    usedNames.add(name);
    if (known.includes(name)) return errors;
    const choices = known.length ? `: ${known.join(', ')}` : ' which is empty';
    return [...errors, notFoundField(field, name, `must be one of the names in pod.spec.resourceClaims${choices}`)];
  });
}

export function validateClaimStatuses({ spec, status }: Pod, at: FieldPath): FieldError[] {
  const names = new Set<string>();
  return (status?.resourceClaimStatuses ?? []).flatMap(({ name, resourceClaimName }, index) => {
    const field = at.index(index).child('name');
    const isKnown = spec?.resourceClaims?.some((claim) => claim.name === name);
    const errors = isKnown ? [] : [invalid(field, name, 'must match the name of an entry in `spec.resourceClaims`')];
    if (names.has(name)) errors.push(duplicate(field, name));
    names.add(name);
    return [...errors, ...validateFormat(field, resourceClaimName, isDns1123Subdomain)];
  });
}
