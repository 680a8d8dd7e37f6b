// The status subresource most kinds have: it writes status and nothing else, while the main resource leaves status alone.
import { deepCopy, type FieldError, type KubeObject, type ObjectMeta } from '#apimachinery';
import type { Subresource, Verb, ValidationContext } from './kind.ts';

/** Verbs of subresources that read and write the parent object. */
export const readWriteVerbs: readonly Verb[] = Object.freeze(['get', 'patch', 'update'] as const);

type WithStatus = KubeObject & { status?: unknown };

/** Copies a field from the old object, or deletes it if the old object lacks it. */
export function keepOld<T extends object>(object: T, old: T, field: string): void {
  const target = object as unknown as Record<string, unknown>;
  const value = (old as unknown as Record<string, unknown>)[field];
  if (value === undefined) delete target[field];
  else target[field] = deepCopy(value);
}

/** Puts the stored status back on an update of the main resource. */
export function keepOldStatus<T extends KubeObject>(object: T, old: T): void {
  keepOld(object, old, 'status');
}

/** Replaces whatever status a client sent on create by an empty one. */
export function clearStatus(object: KubeObject): void {
  (object as WithStatus).status = {};
}

/** Builds a status subresource, which ignores changes to the spec and to the metadata fields in `keptMetadata`. */
export function statusSubresource<T extends KubeObject>(
  kind: string,
  validateUpdate?: (object: T, old: T, context: ValidationContext) => FieldError[],
  keptMetadata: readonly (keyof ObjectMeta)[] = [],
): Subresource<T> {
  return {
    name: 'status',
    kind,
    verbs: readWriteVerbs,
    strategy: {
      prepareForUpdate(object, old) {
        for (const field of new Set([...Object.keys(object), ...Object.keys(old)])) {
          if (!['apiVersion', 'kind', 'metadata', 'status'].includes(field)) keepOld(object, old, field);
        }
        for (const field of keptMetadata) keepOld(object.metadata, old.metadata, field);
      },
      ...(validateUpdate && { validateUpdate }),
    },
  };
}
