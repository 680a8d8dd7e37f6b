// The errors that validation returns (k8s.io/apimachinery field.Error), with Kubernetes' messages.
// Values are formatted as the API server prints them: text quoted, numbers plain, maps and lists in Go's notation.
import { quoteGo } from '#stdlib';
import { formatJson } from './json.ts';

/** The type of a field error, which a Status reports in `details.causes[].reason`. */
export type FieldErrorReason =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'InternalError'
  | 'FieldValueTypeInvalid';

/** One validation error in one field. `message` is the text after the path ("Required value", "Invalid value: 0: must be …"). */
export interface FieldError {
  reason: FieldErrorReason;
  /** Path in Kubernetes' notation: spec.containers[0].image, metadata.labels[app]. */
  field: string;
  message: string;
  /** The message for releases that print values as JSON instead of in Go's notation. Set only if it differs from `message`. */
  jsonMessage?: string;
}

/** A path to a field; immutable, printed by toString. */
export class FieldPath {
  private readonly text: string;
  constructor(text = '') {
    this.text = text;
  }
  /** A named child: path.child('spec', 'containers'). */
  child(...names: string[]): FieldPath {
    let text = this.text;
    for (const name of names) text = text ? `${text}.${name}` : name;
    return new FieldPath(text);
  }
  index(index: number): FieldPath {
    return new FieldPath(`${this.text}[${index}]`);
  }
  key(key: string): FieldPath {
    return new FieldPath(`${this.text}[${key}]`);
  }
  toString(): string {
    return this.text === '' ? '<nil>' : this.text;
  }
}

/** Starts a path: path('spec', 'containers').index(0).child('image'). */
export function path(...names: string[]): FieldPath {
  return new FieldPath().child(...names);
}

/** A preformatted value for an error message, in Go's notation and as JSON. For example, goValue('[]string{"a"}'). */
export interface GoValue {
  readonly go: string;
  readonly json: string;
}
/** Wraps text that is to appear unquoted as the bad value in a message. */
export function goValue(go: string, json = go): GoValue {
  return { go, json };
}
/** Wraps a name as a bad value that's printed without quotes in Go's notation, and quoted in JSON. */
export const goName = (name: string): GoValue => goValue(name, marshalJson(name));

/** Like Go's json.Marshal, which escapes the characters that are special in HTML. */
export const marshalJson = (value: unknown, indent?: number): string =>
  formatJson(value ?? null, indent).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);

const isGoValue = (value: unknown): value is GoValue => typeof value === 'object' && value !== null && 'go' in value && 'json' in value;

/** How the API server prints a bad value in an error message. */
export function formatBadValue(value: unknown): string {
  if (value === null || value === undefined) return '"null"';
  if (typeof value === 'string') return quoteGo(value);
  if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (isGoValue(value)) return value.go;
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) {
    return `[]string{${value.map((item) => quoteGo(item as string)).join(', ')}}`;
  }
  const entries = Object.entries(value as object);
  if (entries.every(([, item]) => typeof item === 'string')) return formatGoStringMap(value as Record<string, string>);
  return formatJson(value);
}

/** map[string]string{"a":"b"} with sorted keys, as Go's %#v prints it. */
export function formatGoStringMap(map: Record<string, string>): string {
  const keys = Object.keys(map).sort();
  return `map[string]string{${keys.map((key) => `${quoteGo(key)}:${quoteGo(map[key] ?? '')}`).join(', ')}}`;
}

type Path = FieldPath | string;
const withDetail = (base: string, detail: string): string => (detail ? `${base}: ${detail}` : base);

function withValue(reason: FieldErrorReason, field: Path, title: string, value: unknown, detail = ''): FieldError {
  const go = formatBadValue(value);
  const json = typeof value === 'string' ? go : isGoValue(value) ? value.json : marshalJson(value);
  const error = { reason, field: String(field), message: withDetail(`${title}: ${go}`, detail) };
  return json === go ? error : { ...error, jsonMessage: withDetail(`${title}: ${json}`, detail) };
}

/** Builds a "Required value[: detail]" error. */
export function required(field: Path, detail = ''): FieldError {
  return { reason: 'FieldValueRequired', field: String(field), message: withDetail('Required value', detail) };
}
/** Builds an "Invalid value: VALUE: detail" error. */
export function invalid(field: Path, value: unknown, detail: string): FieldError {
  return withValue('FieldValueInvalid', field, 'Invalid value', value, detail);
}
/** Builds an "Invalid value: detail" error, for when printing the value wouldn't help. */
export function invalidWithoutValue(field: Path, detail: string): FieldError {
  return { reason: 'FieldValueInvalid', field: String(field), message: `Invalid value: ${detail}` };
}
/**
 * Builds an 'Unsupported value: "X": supported values: "A", "B"' error. It doesn't sort `supported`, so pass the values in the order that
 * Kubernetes prints them, which is usually alphabetical.
 */
export function notSupported(field: Path, value: unknown, supported: readonly string[]): FieldError {
  const detail = supported.length ? `supported values: ${supported.map(quoteGo).join(', ')}` : '';
  return withValue('FieldValueNotSupported', field, 'Unsupported value', value, detail);
}
/** Builds a "Duplicate value: VALUE" error. */
export function duplicate(field: Path, value: unknown, detail = ''): FieldError {
  return withValue('FieldValueDuplicate', field, 'Duplicate value', value, detail);
}
/** Builds a "Forbidden: detail" error. */
export function forbiddenField(field: Path, detail: string): FieldError {
  return { reason: 'FieldValueForbidden', field: String(field), message: withDetail('Forbidden', detail) };
}
/** Builds a "Not found: VALUE" error. */
export function notFoundField(field: Path, value: unknown, detail = ''): FieldError {
  return withValue('FieldValueNotFound', field, 'Not found', value, detail);
}
/** Builds a "Too long: may not be more than N bytes" error. */
export function tooLong(field: Path, maxBytes: number): FieldError {
  const detail = maxBytes < 0 ? 'value is too long' : `may not be more than ${maxBytes} bytes`;
  return { reason: 'FieldValueTooLong', field: String(field), message: `Too long: ${detail}` };
}
/** Builds a "Too many: ACTUAL: must have at most N items" error. */
export function tooMany(field: Path, actual: number, max: number): FieldError {
  const detail = max < 0 ? 'has too many items' : `must have at most ${max} ${max === 1 ? 'item' : 'items'}`;
  const value = actual < 0 ? '' : `: ${actual}`;
  return { reason: 'FieldValueTooMany', field: String(field), message: `Too many${value}: ${detail}` };
}
/** Builds an "Invalid value: VALUE: detail" error with the reason FieldValueTypeInvalid. */
export function typeInvalid(field: Path, value: unknown, detail: string): FieldError {
  return withValue('FieldValueTypeInvalid', field, 'Invalid value', value, detail);
}
/** Builds an "Internal error: detail" error. */
export function internalField(field: Path, detail: string): FieldError {
  return { reason: 'InternalError', field: String(field), message: `Internal error: ${detail}` };
}

/** Formats an error for a Status message: "spec.x: Required value". */
export function formatFieldError(error: FieldError): string {
  return `${error.field}: ${error.message}`;
}

/** Formats errors as "[a, b]", or as "a" if there is only one. Duplicates are dropped. */
export function formatFieldErrors(errors: readonly FieldError[]): string {
  const texts = [...new Set(errors.map(formatFieldError))];
  return texts.length === 1 ? (texts[0] ?? '') : `[${texts.join(', ')}]`;
}

export const immutableFieldMessage = 'field is immutable';

/** Formats a decoded JSON value as Go's %+v does: map[a:1 b:[x y]]. */
export function goMapText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(goMapText).join(' ')}]`;
  if (typeof value !== 'object') return String(value);
  const fields = value as Record<string, unknown>;
  return `map[${Object.keys(fields)
    .sort()
    .map((key) => `${key}:${goMapText(fields[key])}`)
    .join(' ')}]`;
}
