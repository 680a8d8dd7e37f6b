/**
 * A front proxy authenticates with a client certificate, and passes on the user in headers. The `--requestheader-*` flags configure this.
 */
import type { Certificate, HeaderPairs } from '#host';
import type { Flags } from '#stdlib';

/** The proxies that a server trusts, and the headers that it reads. */
export interface FrontProxyRules {
  /** An empty list allows every common name. */
  readonly allowedNames: readonly string[];
  readonly userHeaders: readonly string[];
  readonly groupHeaders: readonly string[];
  readonly extraPrefixes: readonly string[];
}

/** Reads the rules from the `--requestheader-*` flags. Every component except the API server has default header names (`hasDefaults`). */
export function frontProxyRules(flags: Flags, { hasDefaults }: { readonly hasDefaults: boolean }): FrontProxyRules {
  const list = (name: string, usual: string): readonly string[] => (hasDefaults && !flags.given(name) ? [usual] : flags.list(name));
  return {
    allowedNames: flags.list('requestheader-allowed-names'),
    userHeaders: list('requestheader-username-headers', 'x-remote-user'),
    groupHeaders: list('requestheader-group-headers', 'x-remote-group'),
    extraPrefixes: list('requestheader-extra-headers-prefix', 'x-remote-extra-'),
  };
}

/** Returns whether a verified certificate comes from the proxy's CA, and not from a CA for ordinary clients. */
export function isFrontProxy({ issuer }: Certificate, proxyCas: readonly Certificate[], clientCas: readonly Certificate[]): boolean {
  const isIssuer = ({ subject }: Certificate): boolean => subject.commonName === issuer.commonName;
  return proxyCas.some(isIssuer) && !clientCas.some(isIssuer);
}

/** Returns the user that a proxy names, or undefined if it names none or isn't allowed to. */
export function proxiedUser(
  { subject }: Certificate,
  { allowedNames, userHeaders, groupHeaders, extraPrefixes }: FrontProxyRules,
  headers: HeaderPairs,
): { name: string; groups: string[]; extra?: Record<string, string[]> } | undefined {
  const valuesOf = (wanted: string): string[] => headers.flatMap(([key, value]) => (key === wanted.toLowerCase() && value ? [value] : []));
  const [name] = userHeaders.flatMap(valuesOf);
  if (!name || (allowedNames.length > 0 && !allowedNames.includes(subject.commonName))) return undefined;
  const unescape = (key: string): string => key.replace(/%([0-7][\da-f])/g, (escaped) => decodeURIComponent(escaped));
  const extras = extraPrefixes.flatMap((prefix) =>
    headers
      .filter(([key]) => key.startsWith(prefix.toLowerCase()))
      .map(([key]) => [unescape(key.slice(prefix.length)), valuesOf(key)] as const),
  );
  return { name, groups: groupHeaders.flatMap(valuesOf), ...(extras.length > 0 && { extra: Object.fromEntries(extras) }) };
}
