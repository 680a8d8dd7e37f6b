// Rules that many fields share. Each returns the field errors for one value.
import { immutableFieldMessage, invalid, notSupported, required, semanticEqual, type FieldError, type FieldPath } from '#apimachinery';

type Format<T> = (value: T) => string[];

/** Checks the format of a value that is set. */
export function validateFormat<T>(at: FieldPath, value: T | null | undefined, format: Format<T>): FieldError[] {
  return value === undefined || value === null ? [] : format(value).map((message) => invalid(at, value, message));
}

/** Checks that a string isn't empty, and that it matches `format` if one is given. */
export function validateRequired(at: FieldPath, value: string | undefined, format?: Format<string>): FieldError[] {
  if (!value) return [required(at)];
  return format ? validateFormat(at, value, format) : [];
}

/** Checks that a value that is set is one of the supported ones. */
export function validateEnum(at: FieldPath, value: string | undefined, supported: readonly string[]): FieldError[] {
  return value === undefined || supported.includes(value) ? [] : [notSupported(at, value, supported)];
}

/** Checks that an update leaves a value as it was. */
export function validateImmutable(at: FieldPath, value: unknown, old: unknown): FieldError[] {
  return semanticEqual(value, old) ? [] : [invalid(at, value, immutableFieldMessage)];
}
