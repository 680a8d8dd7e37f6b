// Validates the counts and percentages of rolling updates, such as maxSurge and maxUnavailable.
import { invalid, isPercent, isValidPercent, type FieldError, type FieldPath, type IntOrString } from '#apimachinery';
import { goSyntax } from '../go/syntax.ts';
import { validateNotNegative } from './workload.ts';

/** Returns 25 for both 25 and "25%", and 0 for any other string. */
export function countOrPercent(value: IntOrString): number {
  if (typeof value === 'number') return value;
  return isPercent(value) ? Number(value.slice(0, -1)) : 0;
}

/** Builds an error that prints the value as a Go IntOrString. */
export function invalidCount(at: FieldPath, value: IntOrString, detail: string): FieldError {
  return invalid(at, goSyntax('I', value), detail);
}

/** Rejects a negative count or an invalid percentage. */
export function validateCountOrPercent(value: IntOrString | undefined, at: FieldPath): FieldError[] {
  if (value === undefined) return [];
  if (typeof value === 'number') return validateNotNegative(value, at);
  return isValidPercent(value).map((message) => invalidCount(at, value, message));
}

/** Rejects a percentage above 100%. */
export function validateAtMost100Percent(value: IntOrString | undefined, at: FieldPath): FieldError[] {
  if (typeof value !== 'string' || countOrPercent(value) <= 100) return [];
  return [invalidCount(at, value, 'must not be greater than 100%')];
}
