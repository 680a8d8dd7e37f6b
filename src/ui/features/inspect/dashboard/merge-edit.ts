/** Carries the user's edit of an object over to its current version, with the result that the patch of `kubectl edit` would have. */
import { deepEqual } from '#apimachinery';
import { isObject } from '#stdlib';

/** A field that both the user and someone else have changed, with the value that the user's would replace. */
export interface Conflict {
  readonly field: string;
  readonly theirs: unknown;
}

/** The fields that the API server or a controller writes. An update can't change them. */
const NOT_EDITABLE = /^(?:status|metadata\.(?:resourceVersion|generation))$/;

/** Indexes a list by its items' names, as for containers, `env` and volumes. Returns undefined unless each has a name of its own. */
function byName(list: unknown): Map<string, unknown> | undefined {
  if (!Array.isArray(list)) return undefined;
  const items = new Map(list.flatMap((item: unknown) => (isObject(item) && typeof item.name === 'string' ? [[item.name, item]] : [])));
  return items.size === list.length ? items : undefined;
}

const byKey = (value: unknown): Map<string, unknown> | undefined => (isObject(value) ? new Map(Object.entries(value)) : undefined);

/** Applies the changes from `base` to `mine` to `theirs`. Where both have changed a field, `mine` wins. */
export function mergeEdit(base: object, mine: object, theirs: object): { merged: object; conflicts: Conflict[] } {
  const conflicts: Conflict[] = [];

  function merge(field: string, old: unknown, own: unknown, other: unknown): unknown {
    if (NOT_EDITABLE.test(field) || deepEqual(old, own)) return other;
    const isList = Array.isArray(own);
    const index = isList ? byName : byKey;
    const [olds = new Map<string, unknown>(), owns, others] = [old, own, other].map(index);
    if (owns && others) {
      const entries = [...new Set([...owns.keys(), ...others.keys()])]
        .map((key) => {
          const inner = isList ? `${field}[${key}]` : field ? `${field}.${key}` : key;
          return [key, merge(inner, olds.get(key), owns.get(key), others.get(key))] as const;
        })
        .filter(([, value]) => value !== undefined);
      return isList ? entries.map(([, value]) => value) : Object.fromEntries(entries);
    }
    if (!deepEqual(old, other) && !deepEqual(own, other)) conflicts.push({ field, theirs: other });
    return own;
  }

  return { merged: merge('', base, mine, theirs) as object, conflicts };
}
