/** The path to a field of an object, as `kubectl get -o jsonpath` accepts it. */

/** A path of field names and list indexes. `*` stands for an item that the list lacks. */
export type FieldPath = readonly (string | number)[];

export const ANY_ITEM = '*';

export const fieldAt = (object: unknown, path: FieldPath): unknown =>
  path.reduce((value, key) => (value as Record<string | number, unknown> | null | undefined)?.[key], object);

export const pathText = (path: FieldPath): string =>
  path
    .map((key) => (typeof key === 'number' || key === ANY_ITEM ? `[${key}]` : `.${key.replaceAll('.', '\\.')}`))
    .join('')
    .replace(/^\./, '');
