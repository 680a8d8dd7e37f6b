/** Decides which rule handles a request, by the Gateway API's order of precedence. Pure. */
import type { HeaderPairs } from '#host';
import { compilePattern } from '#stdlib/regexp';
import type { NamedValue, RouteMatch } from './api.ts';
import { bySpecificity } from './hostnames.ts';

/** Path match types in order of precedence. The API lets each controller choose where regular expressions rank. */
const PATH_TYPES = ['Exact', 'RegularExpression', 'PathPrefix'];
const ANY_PATH = { type: 'PathPrefix', value: '/' };

export interface MatchedRequest {
  readonly method: string;
  /** The request path, without the query. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: HeaderPairs;
}

/** One entry of a rule's `matches`, compiled. */
export interface Matcher {
  readonly path: NonNullable<RouteMatch['path']>;
  /** The sort key for precedence. Ranks are compared element by element, and the higher number wins. */
  readonly rank: readonly number[];
  accepts(request: MatchedRequest): boolean;
}

/** Strips a prefix's trailing slash, which is insignificant because prefixes match whole path segments. */
export const trimTrailingSlash = (prefix: string): string => prefix.replace(/\/$/, '');

function valueTest({ type, value }: Omit<NamedValue, 'name'>): (text: string) => boolean {
  if (type === 'PathPrefix') return (text) => `${text}/`.startsWith(`${trimTrailingSlash(value)}/`);
  if (type !== 'RegularExpression') return (text) => text === value;
  const pattern = compilePattern(value, { dialect: 'go', anchor: 'whole' });
  return (text) => pattern.test(text);
}

/** Compiles one entry of a rule's `matches`. Throws PatternError for an invalid regular expression. */
export function compileMatch({ path = ANY_PATH, method, headers = [], queryParams = [] }: RouteMatch): Matcher {
  const acceptsPath = valueTest(path);
  // Header names ignore case, and only the first entry for a name counts.
  const headerTests = headers
    .map((each) => ({ name: each.name.toLowerCase(), test: valueTest(each) }))
    .filter(({ name }, at, all) => all.findIndex((other) => other.name === name) === at);
  const queryTests = queryParams.map((each) => ({ name: each.name, test: valueTest(each) }));
  return {
    path,
    rank: [-PATH_TYPES.indexOf(path.type), trimTrailingSlash(path.value).length, method ? 1 : 0, headerTests.length, queryTests.length],
    accepts: (request) =>
      acceptsPath(request.path) &&
      (!method || method === request.method) &&
      headerTests.every(({ name, test }) => {
        const values = request.headers.filter(([key]) => key === name).map(([, value]) => value);
        return values.length > 0 && test(values.join(','));
      }) &&
      queryTests.every(({ name, test }) => request.query.has(name) && test(request.query.get(name)!)),
  };
}

interface Ranked {
  readonly hostname: string;
  readonly matcher: Matcher;
}

/** Sorts by hostname, path, method, number of headers and number of query parameters. */
export const byPrecedence = (a: Ranked, b: Ranked): number =>
  bySpecificity(a.hostname, b.hostname) || (b.matcher.rank.map((value, at) => value - a.matcher.rank[at]!).find(Boolean) ?? 0);
