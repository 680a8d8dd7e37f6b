/** Validation of SubjectAccessReview and its local and self variants (apis/authorization/validation). */
import { goValue, invalid, invalidObject, path, required, validateLabelSelector, type FieldError, type LabelSelector } from '#apimachinery';
import type { Release } from '#releases';
import { rewordFor } from '#api';

interface SelectorAttributes {
  rawSelector?: string;
  requirements?: LabelSelector['matchExpressions'];
}
interface ResourceAttributes {
  namespace?: string;
  verb?: string;
  group?: string;
  version?: string;
  resource?: string;
  subresource?: string;
  name?: string;
  fieldSelector?: SelectorAttributes;
  labelSelector?: SelectorAttributes;
}
export interface AccessSpec {
  resourceAttributes?: ResourceAttributes;
  nonResourceAttributes?: { path?: string; verb?: string };
  user?: string;
  uid?: string;
  groups?: string[];
  extra?: Record<string, string[]>;
}

function validateSelector(name: 'fieldSelector' | 'labelSelector', selector: SelectorAttributes | undefined): FieldError[] {
  if (!selector) return [];
  const at = path('spec', 'resourceAttributes', name);
  const { rawSelector, requirements } = selector;
  if (!requirements)
    return rawSelector
      ? []
      : [required(at.child('requirements'), `when ${String(at)} is specified, requirements or rawSelector is required`)];
  const errors = rawSelector ? [invalid(at.child('rawSelector'), rawSelector, 'may not specified at the same time as requirements')] : [];
  const ofRequirements = validateLabelSelector({ matchExpressions: requirements }, at)
    // Accept unknown operators, which may come from a newer client. In a field selector, also accept any text as a key or value.
    .filter(({ field, reason }) => !field.endsWith('.operator') && (name === 'labelSelector' || reason !== 'FieldValueInvalid'))
    .map((error) => ({ ...error, field: error.field.replace('matchExpressions', 'requirements') }));
  return [...errors, ...ofRequirements];
}

/** Throws 422 with everything that is wrong with a review. */
export function checkAccessReview(release: Release, kind: string, metadata: Readonly<Record<string, unknown>>, spec: AccessSpec): void {
  const { resourceAttributes, nonResourceAttributes } = spec;
  const isLocal = kind === 'LocalSubjectAccessReview';
  const errors: FieldError[] = [];
  const refuse = (field: string, value: unknown, detail: string): void => void errors.push(invalid(field, value, detail));
  if (resourceAttributes && nonResourceAttributes)
    refuse('spec.nonResourceAttributes', nonResourceAttributes, 'cannot be specified in combination with resourceAttributes');
  if (!resourceAttributes && !nonResourceAttributes)
    refuse('spec.resourceAttributes', null, 'exactly one of nonResourceAttributes or resourceAttributes must be specified');
  if (kind !== 'SelfSubjectAccessReview' && !spec.user && !spec.groups?.length)
    refuse('spec.user', '', 'at least one of user or group must be specified');
  errors.push(
    ...validateSelector('fieldSelector', resourceAttributes?.fieldSelector),
    ...validateSelector('labelSelector', resourceAttributes?.labelSelector),
  );
  const { namespace, managedFields, creationTimestamp, ...others } = metadata;
  if (Object.values(others).some(Boolean))
    refuse('metadata', goValue(JSON.stringify(others)), `must be empty${isLocal ? ' except for namespace' : ''}`);
  if (isLocal && resourceAttributes && resourceAttributes.namespace !== namespace)
    refuse('spec.resourceAttributes.namespace', resourceAttributes.namespace ?? '', 'must match metadata.namespace');
  if (isLocal && nonResourceAttributes) refuse('spec.nonResourceAttributes', nonResourceAttributes, 'disallowed on this kind of request');
  // Kubernetes also leaves the kind empty in this error.
  if (errors.length > 0) throw invalidObject({ group: 'authorization.k8s.io', kind: '' }, '', rewordFor(release, errors));
}
