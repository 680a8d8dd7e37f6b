// Validates ResourceSlices.
import { invalid, isDns1123Label, isDns1123Subdomain, path, required, type FieldError, type FieldPath } from '#apimachinery';
import { validateDriverName } from '../core/shared-volume-sources.ts';
import { validateNodeSelector } from '../core/scheduling-validation.ts';
import { validateFormat, validateImmutable } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { Added } from '../schema/added-types.ts';
import type { ResourceSlice } from '../types.ts';
import { UNIQUE_NAMES, validateAttributeName, validateLength, validateList, validatePoolName } from './device-rules.ts';
import type { Validation } from '../kind.ts';

const DEVICES_MAX = 128;
const ATTRIBUTES_MAX = 32;
const VALUE_BYTES_MAX = 64;
const PLACEMENTS = ['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const;
const SPEC = path('spec');

function isSemanticVersion(text: string): string[] {
  const [, numbers, prerelease = '0', build = '0'] = /^(\d+\.\d+\.\d+)(?:-([^+]+))?(?:\+(.+))?$/.exec(text) ?? [];
  const hasLeadingZero = `${numbers}.${prerelease}`.split('.').some((part) => /^0\d+$/.test(part));
  const hasWords = `${prerelease}.${build}`.split('.').every((part) => /^[\da-z-]+$/i.test(part));
  return numbers && hasWords && !hasLeadingZero ? [] : ['must be a string compatible with semver.org spec 2.0.0'];
}

function validateAttribute(at: FieldPath, attribute: Added['resource.v1.DeviceAttribute']): FieldError[] {
  const count = Object.keys(attribute).length;
  const rule = 'exactly one value must be specified';
  if (count === 0) return [required(at, rule)];
  return [
    ...validateLength(at.child('string'), attribute.string, VALUE_BYTES_MAX),
    ...validateFormat(at.child('version'), attribute.version, isSemanticVersion),
    ...validateLength(at.child('version'), attribute.version, VALUE_BYTES_MAX),
    ...(count > 1 ? [invalid(at, goSyntax('resource.DeviceAttribute', attribute), rule)] : []),
  ];
}

function validateDevice(at: FieldPath, { name, attributes = {}, capacity = {} }: Added['resource.v1.Device']): FieldError[] {
  const errors = validateFormat(at.child('name'), name, isDns1123Label);
  const count = Object.keys(attributes).length + Object.keys(capacity).length;
  if (count > ATTRIBUTES_MAX)
    errors.push(invalid(at, count, `the total number of attributes and capacities must not exceed ${ATTRIBUTES_MAX}`));
  for (const [key, attribute] of Object.entries(attributes)) {
    const field = at.child('attributes').key(key);
    errors.push(...validateAttributeName(field, key), ...validateAttribute(field, attribute));
  }
  return [...errors, ...Object.keys(capacity).flatMap((key) => validateAttributeName(at.child('capacity').key(key), key))];
}

function validatePlacement(spec: ResourceSlice['spec']): FieldError[] {
  const isNodeName = (name: string): string[] => (name ? isDns1123Subdomain(name) : ['must be either unset or set to a non-empty string']);
  const errors = validateFormat(SPEC.child('nodeName'), spec.nodeName, isNodeName);
  if (spec.nodeSelector) {
    const terms = spec.nodeSelector.nodeSelectorTerms;
    errors.push(...validateNodeSelector(spec.nodeSelector, SPEC.child('nodeSelector')));
    const shown = goSyntax('[]NodeSelectorTerm', terms.length > 0 ? terms : null);
    if (terms.length !== 1)
      errors.push(invalid(SPEC.child('nodeSelector', 'nodeSelectorTerms'), shown, 'must have exactly one node selector term'));
  }
  for (const field of PLACEMENTS)
    if (spec[field] === false) errors.push(invalid(SPEC.child(field), false, 'must be either unset or set to true'));
  const quoted = (fields: readonly string[]): string => fields.map((field) => `\`${field}\``).join(', ');
  const given = PLACEMENTS.filter((field) => spec[field]);
  const rule = `exactly one of ${quoted(PLACEMENTS)} is required`;
  if (given.length === 0) errors.push(required(SPEC, rule));
  if (given.length > 1) errors.push(invalid(SPEC, `{${quoted(given)}}`, `${rule}, but multiple fields are set`));
  return errors;
}

function validateUpdate({ spec }: ResourceSlice, { spec: old }: ResourceSlice): FieldError[] {
  const { name, generation, resourceSliceCount: count } = spec.pool;
  const pool = SPEC.child('pool');
  return [
    ...validateDriverName(SPEC.child('driver'), spec.driver),
    ...validatePoolName(pool.child('name'), name),
    ...(count <= 0 ? [invalid(pool.child('resourceSliceCount'), count, 'must be greater than zero')] : []),
    ...(generation < 0 ? [invalid(pool.child('generation'), generation, 'must be greater than or equal to zero')] : []),
    ...validateImmutable(pool.child('name'), name, old.pool.name),
    ...validateImmutable(SPEC.child('driver'), spec.driver, old.driver),
    ...validateImmutable(SPEC.child('nodeName'), spec.nodeName, old.nodeName),
    ...validatePlacement(spec),
    ...validateList(SPEC.child('devices'), spec.devices, validateDevice, { ...UNIQUE_NAMES, max: DEVICES_MAX }),
  ];
}

export const resourceSliceValidation: Validation<ResourceSlice> = {
  validate: (object) => validateUpdate(object, object),
  validateUpdate,
};
