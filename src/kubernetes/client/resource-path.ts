/** The REST paths of objects and collections. */
import { collectionPath } from '#api';
import { isPathSegmentName } from '#apimachinery';
import { encodePercent, quoteGo } from '#stdlib';
import type { Resource } from './resource.ts';

/**
 * Validates a name for use as a path segment. Throws client-go's error for a name that would address something else, such as the whole
 * collection.
 */
function pathSegment(what: 'namespace' | 'resource name', name: string): string {
  if (name === '') throw new Error(`${what} may not be empty`);
  const problems = isPathSegmentName(name);
  if (problems.length > 0) throw new Error(`invalid ${what} ${quoteGo(name)}: [${problems.join(' ')}]`);
  return encodePercent(name);
}

/** The path of an object or collection below the API's root, with a query of the given parameters (undefined ones left out). */
export function resourcePath(
  resource: Pick<Resource, 'group' | 'version' | 'plural' | 'scope'>,
  namespace: string | undefined,
  name?: string,
  subresource?: string,
  query: Readonly<Record<string, string | number | boolean | undefined>> = {},
): string {
  let path = collectionPath(resource, resource.scope === 'Namespaced' && namespace ? pathSegment('namespace', namespace) : undefined);
  if (name !== undefined) path += `/${pathSegment('resource name', name)}`;
  if (subresource) path += `/${subresource}`;
  let separator = '?';
  for (const key in query) {
    const value = query[key];
    if (value === undefined || value === '' || value === false) continue;
    path += `${separator}${key}=${encodePercent(String(value))}`;
    separator = '&';
  }
  return path;
}
