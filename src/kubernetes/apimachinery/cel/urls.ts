/** The URL library that Kubernetes adds to CEL. */
import { quoteGo, splitUrl, type UrlParts } from '#stdlib';
import { CelError, stringOf, Url } from './values.ts';

type Functions = Readonly<Record<string, (value: unknown) => unknown>>;

function url(value: unknown): Url {
  const text = stringOf(value);
  const refuse = (reason: string): never => {
    throw new CelError(`URL parse error during conversion from string: parse ${quoteGo(text)}: ${reason}`);
  };
  const parts = splitUrl(text, refuse);
  if (!parts.scheme && !text.startsWith('/')) refuse(text ? 'invalid URI for request' : 'empty url');
  return new Url(parts);
}

function isURL(value: unknown): boolean {
  const text = stringOf(value);
  try {
    url(text);
    return true;
  } catch (error) {
    if (error instanceof CelError) return false;
    throw error;
  }
}

function partsOf(value: unknown): UrlParts {
  if (value instanceof Url) return value.parts;
  throw new CelError('no such overload');
}

export const urlFunctions: Functions = { url, isURL };

export const urlMethods: Functions = {
  getScheme: (value) => partsOf(value).scheme,
  getHost: (value) => partsOf(value).host,
  getHostname: (value) => partsOf(value).hostname,
  getPort: (value) => partsOf(value).port,
  getEscapedPath: (value) => partsOf(value).path.replace(/[^%[\]]+/g, encodeURI),
  getQuery(value) {
    const query = new URLSearchParams(partsOf(value).query);
    return Object.fromEntries([...query.keys()].map((key) => [key, query.getAll(key)]));
  },
};
