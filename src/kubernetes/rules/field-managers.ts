/** Reads `managedFields`, which say who has set a field. A field that was defaulted, allocated or set by a binding has no manager. */
import { isObject } from '#stdlib';

interface Managed {
  readonly metadata: { readonly managedFields?: readonly { readonly manager?: string; readonly fieldsV1?: object }[] };
}

function hasPath(fields: unknown, [name, ...rest]: readonly string[]): boolean {
  if (!isObject(fields)) return false;
  if (name === undefined) return true;
  const children = name === '*' ? Object.values(fields) : [fields[`f:${name}`]];
  return children.some((child) => hasPath(child, rest));
}

/** Returns the managers of the field at a path such as `spec.nodeName`. In `spec.ports.*.nodePort`, the star is any item of the list. */
export function managersOf({ metadata }: Managed, path: string): string[] {
  const entries = (metadata.managedFields ?? []).filter(({ fieldsV1 }) => hasPath(fieldsV1, path.split('.')));
  return entries.map(({ manager = '' }) => manager);
}

export const isManagedField = (object: Managed, path: string): boolean => managersOf(object, path).length > 0;
