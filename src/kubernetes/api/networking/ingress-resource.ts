// Validates references to other objects, for both Ingress backends and IngressClass parameters.
import { invalid, isDns1123Subdomain, isPathSegmentName, required, type FieldError, type FieldPath } from '#apimachinery';
import { validateFormat } from '../field-rules.ts';
import type { IngressBackend } from '../types.ts';

/** Checks a reference to an object of any kind. */
export function validateResource({ apiGroup, kind, name }: NonNullable<IngressBackend['resource']>, at: FieldPath): FieldError[] {
  const errors = validateFormat(at.child('apiGroup'), apiGroup ?? undefined, isDns1123Subdomain);
  for (const [field, value] of Object.entries({ kind, name })) {
    if (!value) errors.push(required(at.child(field), `${field} is required`));
    else errors.push(...isPathSegmentName(value).map((message) => invalid(at.child(field), value, message)));
  }
  return errors;
}
