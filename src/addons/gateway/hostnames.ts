/** Matches the hostnames of listeners and routes. A wildcard matches one or more labels, and the empty name matches every host. Pure. */

/** Whether `pattern` matches every host that `name` matches. For example, `*.example.com` covers `a.example.com`. */
export const covers = (pattern: string, name: string): boolean =>
  pattern === '' || pattern === name || (pattern.startsWith('*.') && name.endsWith(pattern.slice(1)));

/** The hostnames that both a listener and a route accept. */
export const intersection = (listener: string, route: readonly string[]): string[] =>
  (route.length > 0 ? route : ['']).flatMap((name) => (covers(listener, name) ? [name] : covers(name, listener) ? [listener] : []));

/** Sorts exact names before wildcards, and longer wildcards before shorter ones. */
export function bySpecificity(a: string, b: string): number {
  const isExact = (name: string): number => Number(name !== '' && !name.startsWith('*'));
  return isExact(b) - isExact(a) || b.length - a.length;
}
