/** Adds browser behavior to requests: follows redirects, and stores cookies and certificate exceptions per host while the panel is open. */
import type { Lab } from '#lab';
import { errorMessage } from '#stdlib';
import { exchange, headerOf, type BrowserResponse, type BrowserRequest } from './exchange.ts';
import { urlOf, accessRouteTo, type RoutingObjects, type AccessRoute } from '../../../model/browsable-addresses.ts';

const REDIRECTS_MAX = 10;
const COOKIES_MAX = 50;

/** The final request of a page load with its response, and the redirects that led to it. */
export interface PageLoad {
  readonly request: BrowserRequest;
  readonly way: AccessRoute;
  readonly answer: BrowserResponse;
  readonly redirects: readonly string[];
}

/** Resolves a page's link, removing the path prefix that the API server's proxy adds. */
export const linkOf = ({ request, way }: PageLoad, link: string): URL | undefined =>
  urlOf(way.by === 'proxy' && link.startsWith(way.at) ? link.slice(way.at.length) : link, request.url);

export class Tab {
  visited = $state.raw<PageLoad>();
  isLoading = $state(false);
  /** Hosts whose certificate is not checked. */
  readonly trusted: string[] = [];
  #cookies: { host: string; pair: string }[] = [];
  #running: AbortController | undefined;

  stop(): void {
    this.#running?.abort();
    this.isLoading = false;
  }

  /** Loads a page, following redirects. It never rejects: a failure is shown in place of the response. */
  async visit(lab: Lab, known: RoutingObjects, first: BrowserRequest): Promise<void> {
    this.stop();
    const { signal } = (this.#running = new AbortController());
    this.isLoading = true;
    const redirects: string[] = [];
    for (let { url, body } = first; ;) {
      const { hostname } = url;
      const cookie = this.#cookies.flatMap(({ host, pair }) => (host === hostname ? pair : [])).join('; ');
      const request = { url, body, cookie, isTrusted: this.trusted.includes(hostname) };
      const way = accessRouteTo(url, known);
      const answer = await exchange(lab, request, way, signal).catch((error: unknown): BrowserResponse => ({
        headers: [],
        text: errorMessage(error),
      }));
      if (signal.aborted) return;
      this.#keepCookies(hostname, answer);
      const visited = { request, way, answer, redirects };
      const location = answer.status?.startsWith('30') && headerOf(answer, 'location');
      const next = location && linkOf(visited, location);
      if (!next || redirects.length === REDIRECTS_MAX) {
        this.visited = visited;
        this.isLoading = false;
        return;
      }
      redirects.push(`${answer.status} ${url.href}`);
      if (!/^30[78]/.test(answer.status ?? '')) body = undefined;
      url = next;
    }
  }

  #keepCookies(host: string, { headers }: BrowserResponse): void {
    for (const [name, value] of headers) {
      // Control characters are excluded, because the cookie becomes part of a command that may be typed into a terminal.
      const [pair, key = ''] = /^([\w.-]+=)[!-:<-~]*/.exec(value) ?? [];
      if (name !== 'set-cookie' || !pair) continue;
      this.#cookies = [...this.#cookies.filter((kept) => kept.host !== host || !kept.pair.startsWith(key)), { host, pair }].slice(
        -COOKIES_MAX,
      );
    }
  }
}
