/** The checks that the options of lists, writes and deletions share. */
import { rewordFor } from '#api';
import { badRequest, invalidObject, notSupported, type FieldError } from '#apimachinery';
import type { Release } from '#releases';
import { errorMessage, parseGoDecimal } from '#stdlib';

/** Reads an integer query parameter, if it's present. Throws 400 if it isn't a whole number. */
export function integerParameter(query: URLSearchParams, name: string): number | undefined {
  const text = query.get(name);
  try {
    return text === null ? undefined : parseGoDecimal(text, true);
  } catch (error) {
    throw badRequest(errorMessage(error));
  }
}

export const dryRunErrors = (values: readonly string[]): FieldError[] =>
  values.every((value) => value === 'All') ? [] : [notSupported('dryRun', values, ['All'])];

/** Throws 422 if there are any errors. */
export function refuseOptions(kind: string, errors: readonly FieldError[], release: Release): void {
  if (errors.length > 0) throw invalidObject({ group: 'meta.k8s.io', kind }, '', rewordFor(release, errors));
}
