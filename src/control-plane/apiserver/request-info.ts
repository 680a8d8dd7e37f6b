/** Parses a request's method and path into the verb and resource that authorizers check (apiserver endpoints/request RequestInfo). */

export interface RequestInfo {
  readonly isResource: boolean;
  readonly method: string;
  /** The URL path, without the query. */
  readonly path: string;
  readonly query: URLSearchParams;
  /** The query as the client wrote it. */
  readonly queryText: string;
  /** get, list, watch, create, update, patch, delete, deletecollection; the lower-case method for non-resource paths. */
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
}

/** Decodes percent escapes, and leaves a malformed text as it is. */
export function decodeSegment(segment: string): string {
  if (!segment.includes('%')) return segment;
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/** Reads a boolean query parameter as Go's API machinery does: it's true unless it's absent, `0` or `false` (case-insensitive). */
export function isSet(query: URLSearchParams, name: string): boolean {
  const value = query.get(name);
  return value !== null && value !== '0' && value.toLowerCase() !== 'false';
}

const verbsByMethod: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
  GET: 'get',
  HEAD: 'get',
};

/** Returns the name in a metadata.name=… field selector, so that a list or watch can be authorized by name. */
function nameOfFieldSelector(selector: string | null): string {
  if (!selector) return '';
  for (const term of selector.split(',')) {
    const match = /^metadata\.name==?([^!=]+)$/.exec(term.trim());
    if (match?.[1]) return match[1];
  }
  return '';
}

/** Parses a request. `target` is the URL path with its query. */
export function requestInfoOf(method: string, target: string): RequestInfo {
  const mark = target.indexOf('?');
  const path = mark < 0 ? target : target.slice(0, mark);
  const queryText = mark < 0 ? '' : target.slice(mark + 1);
  const query = new URLSearchParams(queryText);
  const plain: RequestInfo = {
    isResource: false,
    method,
    path,
    query,
    queryText,
    verb: method.toLowerCase(),
    group: '',
    version: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
  };
  const parts = path.split('/').filter((part, at) => part !== '' || at > 1);
  if (parts.at(-1) === '') parts.pop();
  const isCore = parts[0] === 'api';
  const first = isCore ? 2 : 3;
  if ((!isCore && parts[0] !== 'apis') || parts.length <= first) return plain;
  const group = isCore ? '' : (parts[1] ?? '');
  const version = parts[first - 1] ?? '';
  return resourceInfo(plain, group, version, parts.slice(first).map(decodeSegment));
}

/** The path segments after `namespaces/NAME` that address the Namespace itself. Any other segment names a resource inside it. */
const NAMESPACE_ENDINGS: readonly (string | undefined)[] = [undefined, 'status', 'finalize'];

/** Maps the verb for one object to the verb for a collection: get to list or watch, and delete to deletecollection. */
function collectionVerb(verb: string, query: URLSearchParams): string | undefined {
  if (verb === 'get') return isSet(query, 'watch') ? 'watch' : 'list';
  return verb === 'delete' ? 'deletecollection' : undefined;
}

/** Reads `[watch/][namespaces/NAMESPACE/]RESOURCE[/NAME[/SUBRESOURCE]]`, and ignores what follows. */
function resourceInfo(plain: RequestInfo, group: string, version: string, segments: string[]): RequestInfo {
  const hasWatchPrefix = segments[0] === 'watch' && segments.length > 1;
  const start = hasWatchPrefix ? 1 : 0;
  const hasNamespace = segments[start] === 'namespaces';
  const isInNamespace = hasNamespace && !NAMESPACE_ENDINGS.includes(segments[start + 2]);
  const [resource = '', name = '', subresource = ''] = segments.slice(isInNamespace ? start + 2 : start);
  const onObject = verbsByMethod[plain.method] ?? '';
  const onCollection = name ? undefined : collectionVerb(onObject, plain.query);
  return {
    ...plain,
    isResource: true,
    verb: hasWatchPrefix ? 'watch' : (onCollection ?? onObject),
    group,
    version,
    namespace: hasNamespace ? (segments[start + 1] ?? '') : '',
    resource,
    subresource,
    name: onCollection && onObject === 'get' ? nameOfFieldSelector(plain.query.get('fieldSelector')) : name,
  };
}
