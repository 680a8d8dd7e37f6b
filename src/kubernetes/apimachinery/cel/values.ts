// The CEL values that JSON lacks, and equality, ordering and formatting for all values. A whole JavaScript number is a CEL int.
import { formatDuration, type UrlParts } from '#stdlib';
import { compareQuantity, type Quantity } from '../quantity.ts';
import { formatTime } from '../time.ts';
import { Double } from './syntax.ts';

export class CelError extends Error {}

export class Url {
  constructor(readonly parts: UrlParts) {}
}

export class Duration {
  constructor(readonly ms: number) {}
}
export class Timestamp {
  constructor(readonly ms: number) {}
}
/** CEL's kubernetes.Quantity, such as 500m or 1Gi. */
export class CelQuantity {
  constructor(readonly quantity: Quantity) {}
}
/** An IP address, or a CIDR if it has a prefix length. */
export class Network {
  constructor(
    readonly bits: string,
    readonly prefixLength: number | undefined,
    readonly text: string,
  ) {}
}
/** A value that may be missing: `object.?metadata.?labels`. */
export class Optional {
  constructor(readonly value: unknown) {}
  get isPresent(): boolean {
    return this.value !== undefined;
  }
}

const ESCAPES: Readonly<Record<string, string>> = { underscores: '__', dot: '.', dash: '-', slash: '/' };
/** Converts an escaped CEL identifier to its JSON property name: `__namespace__` is `namespace`, and `a__dash__b` is `a-b`. */
export const unescapeField = (name: string): string =>
  name.replace(/__([a-z]+)__/g, (whole, escape: string) =>
    Object.hasOwn(ESCAPES, escape) ? ESCAPES[escape]! : whole === name ? escape : whole,
  );

/** A map of CEL: any plain object. */
export type CelMap = Readonly<Record<string, unknown>>;
export const isMap = (value: unknown): value is CelMap =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  (Object.getPrototypeOf(value) === Object.prototype || Object.getPrototypeOf(value) === null);

/** The key under which an object such as `Object.spec{}` keeps the name of its type. */
export const TYPE_NAME = Symbol('typeName');
export const typeNameOf = (value: unknown): string | undefined =>
  isMap(value) ? (Reflect.get(value, TYPE_NAME) as string | undefined) : undefined;

/** Converts a JSON value for CEL, where a fractional number is a double. */
export const fromJson = (value: unknown): unknown =>
  typeof value === 'number' && !Number.isInteger(value) ? new Double(value) : typeof value === 'bigint' ? Number(value) : value;

/** Unwraps an int or a double. Returns undefined for other types. */
export const numberOf = (value: unknown): number | undefined =>
  typeof value === 'number' ? value : value instanceof Double ? value.value : undefined;

/** CEL's name for the type of a value. */
export function typeOf(value: unknown): string {
  if (value === null) return 'null_type';
  if (Array.isArray(value)) return 'list';
  if (value instanceof Double) return 'double';
  if (value instanceof Duration) return 'google.protobuf.Duration';
  if (value instanceof Timestamp) return 'google.protobuf.Timestamp';
  if (value instanceof CelQuantity) return 'kubernetes.Quantity';
  if (value instanceof Network) return value.prefixLength === undefined ? 'net.IP' : 'net.CIDR';
  if (value instanceof Optional) return 'optional_type';
  if (typeof value === 'boolean') return 'bool';
  return typeof value === 'number' ? 'int' : typeof value === 'string' ? 'string' : (typeNameOf(value) ?? 'map');
}

/** Returns -1, 0 or 1, or undefined if the values can't be ordered. */
export function compare(a: unknown, b: unknown): number | undefined {
  const [left, right] = [numberOf(a), numberOf(b)];
  if (left !== undefined && right !== undefined) return Math.sign(left - right);
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : a > b ? 1 : 0;
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b);
  if ((a instanceof Duration && b instanceof Duration) || (a instanceof Timestamp && b instanceof Timestamp)) return Math.sign(a.ms - b.ms);
  return a instanceof CelQuantity && b instanceof CelQuantity ? compareQuantity(a.quantity, b.quantity) : undefined;
}

/** CEL's `==`. Ints and doubles compare by numeric value. */
export function equals(a: unknown, b: unknown): boolean {
  const order = compare(a, b);
  if (order !== undefined) return order === 0;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => equals(fromJson(item), fromJson(b[index])));
  if (a instanceof Optional && b instanceof Optional) return a.isPresent === b.isPresent && equals(a.value, b.value);
  if (a instanceof Network && b instanceof Network) return a.bits === b.bits && a.prefixLength === b.prefixLength;
  if (a instanceof Url && b instanceof Url) return equals(a.parts, b.parts);
  if (!isMap(a) || !isMap(b)) return a === b;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && equals(fromJson(a[key]), fromJson(b[key])));
}

/** Converts a value as CEL's `string()` function does. Throws CelError. */
export function textOf(value: unknown): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (value instanceof Double) return String(value.value);
  if (value instanceof Network) return value.text;
  if (value instanceof Duration) return formatDuration(value.ms);
  if (value instanceof Timestamp) return formatTime(value.ms);
  throw new CelError('no such overload');
}

/** Returns an argument that must be a string. Throws CelError. */
export function stringOf(value: unknown): string {
  if (typeof value !== 'string') throw new CelError('no such overload');
  return value;
}

/** Returns the items of an argument that must be a list. Throws CelError. */
export function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new CelError('no such overload');
  return value.map(fromJson);
}

/** Converts a value to JSON. Throws CelError for one that has no such form, such as a quantity. */
export function toJson(value: unknown): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (value instanceof Double) return value.value;
  if (value instanceof Optional && value.isPresent) return toJson(value.value);
  if (Array.isArray(value)) return value.map(toJson);
  if (isMap(value)) return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, toJson(each)]));
  throw new CelError(`type conversion error from '${typeOf(value)}' to JSON`);
}
