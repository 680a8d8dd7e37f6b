// The kinds of dynamic resource allocation share these rules for lists, names, selectors and configurations.
import {
  CelError,
  compileCel,
  duplicate,
  formatJson,
  invalid,
  isDns1123Subdomain,
  required,
  tooLong,
  tooMany,
  utf8Length,
  type CelType,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateDriverName } from '../core/shared-volume-sources.ts';
import { validateFormat } from '../field-rules.ts';
import type { ValidationContext } from '../kind.ts';
import type { Added } from '../schema/added-types.ts';

const ITEMS_MAX = 32;
const POOL_NAME_MAX = 253;
const IDENTIFIER_MAX = 32;
const TEXT_BYTES_MAX = 10_240;

interface ListRules<T> {
  readonly max?: number;
  /** No two items may have the same key. The error points to the item's `field`. */
  readonly unique?: { readonly field?: string; key(item: T): unknown };
}

export const UNIQUE_STRINGS: ListRules<string> = { unique: { key: (text) => text } };
export const UNIQUE_NAMES: ListRules<{ name: string }> = { unique: { field: 'name', key: ({ name }) => name } };

export function validateList<T>(
  at: FieldPath,
  list: readonly T[] | undefined,
  validate: (at: FieldPath, item: T) => FieldError[],
  { max = ITEMS_MAX, unique }: ListRules<NoInfer<T>> = {},
): FieldError[] {
  if (!list) return [];
  const errors = list.flatMap((item, index) => validate(at.index(index), item));
  if (list.length > max) errors.push(tooMany(at, list.length, max));
  if (!unique) return errors;
  const seen = new Set<string>();
  for (const [index, key] of list.map(unique.key).entries()) {
    if (seen.has(formatJson(key))) errors.push(duplicate(unique.field ? at.index(index).child(unique.field) : at.index(index), key));
    seen.add(formatJson(key));
  }
  return errors;
}

export const validateLength = (at: FieldPath, text: string | undefined, max: number): FieldError[] =>
  utf8Length(text ?? '') > max ? [tooLong(at, max)] : [];

export function validatePoolName(at: FieldPath, name: string): FieldError[] {
  if (!name) return [required(at)];
  return [...validateLength(at, name, POOL_NAME_MAX), ...name.split('/').flatMap((part) => validateFormat(at, part, isDns1123Subdomain))];
}

function validateIdentifier(at: FieldPath, name: string): FieldError[] {
  const rule =
    "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";
  return [...validateLength(at, name, IDENTIFIER_MAX), ...(/^[A-Za-z_]\w*$/.test(name) ? [] : [invalid(at, name, rule)])];
}

/** Checks a name such as `model` or `example.com/model`. Kubernetes accepts any name with more than one slash. */
export function validateAttributeName(at: FieldPath, name: string): FieldError[] {
  if (!name) return [required(at, 'name required')];
  const [domain, identifier, more] = name.split('/');
  if (identifier === undefined) return validateIdentifier(at, name);
  if (more !== undefined) return [];
  return [
    ...(domain ? validateDriverName(at, domain) : [required(at, 'the domain must not be empty')]),
    ...(identifier ? validateIdentifier(at, identifier) : [required(at, 'the name must not be empty')]),
  ];
}

export function validateJsonObject(at: FieldPath, value: unknown): FieldError[] {
  if (value === undefined) return [required(at)];
  if (typeof value !== 'object' || Array.isArray(value)) return [invalid(at, '<value omitted>', 'must be a valid JSON object')];
  return validateLength(at, formatJson(value), TEXT_BYTES_MAX);
}

export function validateConfiguration(at: FieldPath, { opaque }: Added['resource.v1.DeviceClassConfiguration']): FieldError[] {
  if (!opaque) return [required(at.child('opaque'))];
  return [
    ...validateDriverName(at.child('opaque', 'driver'), opaque.driver),
    ...validateJsonObject(at.child('opaque', 'parameters'), opaque.parameters),
  ];
}

const DEVICE_FIELDS = new Map<string, CelType>([
  ['driver', { name: 'string' }],
  ['attributes', {}],
  ['capacity', {}],
]);
/**
 * The variables and functions that a device selector may use. The lab never evaluates selectors, so functions that its CEL lacks are only
 * declared.
 */
const SELECTOR_NAMES = ['device', 'cel', 'bind()', 'semver()', 'isSemver()', 'major()', 'minor()', 'patch()'];

function validateSelector(at: FieldPath, text: string, { regexps }: ValidationContext): FieldError[] {
  if (utf8Length(text) > TEXT_BYTES_MAX) return [tooLong(at, TEXT_BYTES_MAX)];
  try {
    const type = compileCel(text, SELECTOR_NAMES, regexps!).checkTypes({ device: { field: (name) => DEVICE_FIELDS.get(name) } });
    return !type || type === 'bool' ? [] : [invalid(at, text, `must evaluate to bool or the unknown type, not ${type}`)];
  } catch (error) {
    if (error instanceof CelError) return [invalid(at, text, error.message)];
    throw error;
  }
}

export const validateSelectors = (
  at: FieldPath,
  selectors: Added['resource.v1.DeviceSelector'][] | undefined,
  context: ValidationContext,
): FieldError[] =>
  validateList(at, selectors, (each, { cel }) =>
    cel ? validateSelector(each.child('cel', 'expression'), cel.expression, context) : [required(each.child('cel'))],
  );
