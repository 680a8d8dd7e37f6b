// Validates the device requests in a ResourceClaim or its template.
import {
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateEnum, validateFormat, validateRequired } from '../field-rules.ts';
import type { ValidationContext } from '../kind.ts';
import type { Added } from '../schema/added-types.ts';
import {
  UNIQUE_NAMES,
  UNIQUE_STRINGS,
  validateAttributeName,
  validateConfiguration,
  validateList,
  validateSelectors,
} from './device-rules.ts';

export type Spec = Added['resource.v1.ResourceClaimSpec'];

const ALTERNATIVES_MAX = 8;
const ADMIN_LABEL = 'resource.kubernetes.io/admin-access';

function validateToleration(at: FieldPath, { key, operator, value, effect }: Added['resource.v1.DeviceToleration']): FieldError[] {
  return [
    ...validateFormat(at.child('key'), key, isQualifiedName),
    ...validateEnum(at.child('operator'), operator, ['Equal', 'Exists']),
    ...(operator === 'Exists' && value ? [invalid(at.child('value'), value, 'must be empty for operator `Exists`')] : []),
    ...(operator === 'Equal' ? validateFormat(at.child('value'), value, isValidLabelValue) : []),
    ...validateEnum(at.child('effect'), effect, ['NoExecute', 'NoSchedule']),
  ];
}

function validateExact(at: FieldPath, request: Added['resource.v1.ExactDeviceRequest'], context: ValidationContext): FieldError[] {
  const { allocationMode: mode, count = 0 } = request;
  return [
    ...validateRequired(at.child('deviceClassName'), request.deviceClassName, isDns1123Subdomain),
    ...validateSelectors(at.child('selectors'), request.selectors, context),
    ...validateEnum(at.child('allocationMode'), mode, ['All', 'ExactCount']),
    ...(mode === 'All' && count ? [invalid(at.child('count'), count, "must not be specified when allocationMode is 'All'")] : []),
    ...(mode === 'ExactCount' && count <= 0 ? [invalid(at.child('count'), count, 'must be greater than zero')] : []),
    ...validateList(at.child('tolerations'), request.tolerations, validateToleration, { max: Infinity }),
  ];
}

function validateRequest(
  at: FieldPath,
  { name, exactly, firstAvailable }: Added['resource.v1.DeviceRequest'],
  context: ValidationContext,
): FieldError[] {
  const errors = validateFormat(at.child('name'), name, isDns1123Label);
  const rule = 'exactly one of `exactly` or `firstAvailable` is required';
  if (!exactly && !firstAvailable) errors.push(required(at, rule));
  const validateAlternative = (each: FieldPath, request: Added['resource.v1.DeviceSubRequest']): FieldError[] => [
    ...validateFormat(each.child('name'), request.name, isDns1123Label),
    ...validateExact(each, request, context),
  ];
  return [
    ...errors,
    ...validateList(at.child('firstAvailable'), firstAvailable, validateAlternative, { ...UNIQUE_NAMES, max: ALTERNATIVES_MAX }),
    ...(exactly ? validateExact(at.child('exactly'), exactly, context) : []),
    ...(exactly && firstAvailable ? [invalid(at, null, `${rule}, but multiple fields are set`)] : []),
  ];
}

/** Checks a reference to one of the claim's requests, or to an alternative such as `gpu/small`. */
export function validateReference(at: FieldPath, reference: string, { devices }: Spec): FieldError[] {
  const parts = reference.split('/');
  const unknown = invalid(
    at,
    reference,
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
  );
  if (parts.length > 2) return [unknown];
  const request = devices?.requests?.findLast(({ name }) => name === parts[0]);
  const exists = request && (parts.length === 1 || request.firstAvailable?.some(({ name }) => name === parts[1]));
  return [...parts.flatMap((part) => validateFormat(at, part, isDns1123Label)), ...(exists ? [] : [unknown])];
}

export const validateReferences = (at: FieldPath, { requests }: { requests?: string[] }, spec: Spec): FieldError[] =>
  validateList(at.child('requests'), requests, (each, reference) => validateReference(each, reference, spec), UNIQUE_STRINGS);

function validateConstraint(at: FieldPath, constraint: Added['resource.v1.DeviceConstraint']): FieldError[] {
  const field =
    constraint.matchAttribute !== undefined || constraint.distinctAttribute === undefined ? 'matchAttribute' : 'distinctAttribute';
  const name = constraint[field];
  if (name === undefined) return [required(at.child(field))];
  const errors = validateAttributeName(at.child(field), name);
  return name && !name.includes('/') ? [...errors, invalid(at.child(field), name, 'must include a domain')] : errors;
}

export function validateClaimSpec(at: FieldPath, spec: Spec, context: ValidationContext): FieldError[] {
  const { requests, constraints, config } = spec.devices ?? {};
  const devices = at.child('devices');
  return [
    ...validateList(devices.child('requests'), requests, (each, request) => validateRequest(each, request, context), UNIQUE_NAMES),
    ...validateList(devices.child('constraints'), constraints, (each, item) => [
      ...validateReferences(each, item, spec),
      ...validateConstraint(each, item),
    ]),
    ...validateList(devices.child('config'), config, (each, item) => [
      ...validateReferences(each, item, spec),
      ...validateConfiguration(each, item),
    ]),
  ];
}

/** Allows `adminAccess` only in a namespace that has the admin access label. The error names the first entry that requests it. */
export function validateAdminAccess(
  at: FieldPath,
  entries: readonly ({ adminAccess?: boolean } | undefined)[] | undefined,
  { namespaceLabels }: ValidationContext,
): FieldError[] {
  const index = entries?.findIndex((entry) => entry?.adminAccess) ?? -1;
  if (index < 0 || namespaceLabels?.()?.[ADMIN_LABEL] === 'true') return [];
  const rule = `admin access to devices requires the \`${ADMIN_LABEL}: true\` label on the containing namespace`;
  return [forbiddenField(at.index(index).child('adminAccess'), rule)];
}
