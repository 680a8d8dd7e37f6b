/** --sort-by orders objects by the first value that a JSONPath finds in each. */
import { compareQuantity, maybeParseQuantity, parseJsonPath, relaxedJsonPath } from '#apimachinery';
import { quoteGo } from '#stdlib';
import { typeName } from '#stdlib/template';
import { CommandError } from '../errors.ts';

/** The error for a --sort-by field that is neither a number nor a string. */
export class UnsortableError extends CommandError {}

const isNumber = (value: unknown): boolean => typeof value === 'number' || typeof value === 'bigint';

/** Compares two sort values. Strings are compared by character, so `web-10` comes before `web-9`, unless both are quantities. */
function compareValues(a: unknown, b: unknown): number {
  if (a === null || b === null) return Number(a !== null) - Number(b !== null);
  if (isNumber(a) && isNumber(b)) return Number(a) - Number(b);
  if (typeof a !== 'string' || typeof b !== 'string')
    throw new UnsortableError(typeof a === 'string' || isNumber(a) ? 'unsortable interface: interface' : `unsortable type: ${typeName(a)}`);
  const [left, right] = [maybeParseQuantity(a), maybeParseQuantity(b)];
  return left && right ? compareQuantity(left, right) : Number(a > b) - Number(a < b);
}

/**
 * Sorts items by a JSONPath. Items without the field come first, in reverse order. Throws if the path is invalid or no item has the field.
 */
export function sortByField<T>(items: readonly T[], objectOf: (item: T) => unknown, expression: string): T[] {
  if (items.length === 0 || expression === '') return [...items];
  const field = relaxedJsonPath(expression);
  const path = parseJsonPath(field);
  const keyed = items.map((item) => ({ item, value: path.find(objectOf(item), { allowMissingKeys: true })[0]?.[0] }));
  const found = keyed.filter(({ value }) => value !== undefined).sort((a, b) => compareValues(a.value, b.value));
  if (found.length === 0) throw new CommandError(`couldn't find any field with path ${quoteGo(field)} in the list of objects`);
  return [...keyed.filter(({ value }) => value === undefined).reverse(), ...found].map(({ item }) => item);
}
