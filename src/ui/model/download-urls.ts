/** Decides where the page may download an external URL from: a copy on the lab's own site, or a repository on GitHub. */

export const RAW_HOST = 'raw.githubusercontent.com';
const PAGES_HOST = /^[a-z\d-]+\.github\.io$/;
const HOST_NAME = /^[\w-]+(?:\.[\w-]+)+$/;
/** Matches path characters that a server may decode or drop before it resolves `..`, which could escape the folder or the repository. */
const AMBIGUOUS = /%(?:2f|5c|25|3b|[01])|;|\/\//i;

/** Returns the relative path at which the lab's own site may host a copy of the URL, or undefined if the URL has no safe path. */
export function sitePathOf(url: string): string | undefined {
  const { host, pathname } = new URL(url);
  return HOST_NAME.test(host) && !AMBIGUOUS.test(pathname) && !pathname.endsWith('/') ? `downloads/${host}${pathname}` : undefined;
}

/** Returns a URL's GitHub repository as `host/folder`, which is what the user permits downloads from. Undefined for any other URL. */
export function repositoryOf(url: string): string | undefined {
  const { host, pathname, href } = new URL(url);
  if (href !== `https://${host}${pathname}` || AMBIGUOUS.test(pathname)) return undefined;
  const folders = pathname.toLowerCase().split('/').slice(1, -1);
  if (host === RAW_HOST && folders.length >= 2) return [host, ...folders.slice(0, 2)].join('/');
  // GitHub Pages serves each repository in a folder, and the owner's own site at the top.
  return PAGES_HOST.test(host) ? [host, ...folders.slice(0, 1)].join('/') : undefined;
}

/** Tells whether a Content-Security-Policy header lets a page connect to the URL's host. It leaves ports and paths to the browser. */
export function policyAllows(header: string, url: string, ownHost: string): boolean {
  const { host } = new URL(url);
  const matches = (source: string): boolean => {
    const pattern = source === "'self'" ? ownHost : source.replace(/^https?:$/, '*').replace(/^https?:\/\/|[:/].*/g, '');
    return pattern.startsWith('*') ? host.endsWith(pattern.slice(1)) : host === pattern;
  };
  return header.split(',').every((policy) => {
    const directives = policy.split(';').map((directive) => directive.trim().toLowerCase().split(/\s+/));
    const sources = directives.find(([name]) => name === 'connect-src') ?? directives.find(([name]) => name === 'default-src');
    return sources?.slice(1).some(matches) ?? true;
  });
}

export const fileNameOf = (url: string): string => new URL(url).pathname.split('/').at(-1)!;
