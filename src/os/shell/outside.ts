/** The built-in copies of Internet pages that curl and wget can fetch, and the errors for all other Internet hosts. */
import type { HttpResponse, Process } from '#host';
import { isDottedQuad } from '#stdlib';

/** A response. A string is served as plain text with status 200. */
export type Page = string | { readonly status: number; readonly contentType: string; readonly bytes: Uint8Array };

/** Returns the stored page for a URL, or undefined to send the request over the simulated network. */
export type Outside = (process: Process, url: URL) => Promise<Page | undefined>;

export const nothingOutside: Outside = () => Promise.resolve(undefined);

export const NO_INTERNET = 'the lab has no way to the Internet';

/** Matches names under common public top-level domains. A name with any other ending may belong to the cluster. */
const PUBLIC_NAME = /\.(?:[a-z]{2}|com|org|net|edu|gov|dev|app|cloud|info)\.?$/i;
const PRIVATE_IPV4 = /^(?:0|10|127|169\.254|172\.(?:1[6-9]|2\d|3[01])|192\.168)\./;

/** Whether a host could only be reached over the Internet. */
export const isInternetHost = (host: string): boolean => (isDottedQuad(host) ? !PRIVATE_IPV4.test(host) : PUBLIC_NAME.test(host));

/** Appends the NO_INTERNET explanation to an error message if the host is outside the lab. */
export const withNoInternetNote = (complaint: string, host: string): string =>
  isInternetHost(host) ? `${complaint}\n(${NO_INTERNET})` : complaint;

export function pageResponse(page: Page): HttpResponse {
  const { status, contentType, bytes } =
    typeof page === 'string' ? { status: 200, contentType: 'text/plain; charset=utf-8', bytes: new TextEncoder().encode(page) } : page;
  return {
    status,
    headers: [
      ['content-type', contentType],
      ['content-length', String(bytes.length)],
    ],
    text: () => Promise.resolve(new TextDecoder().decode(bytes)),
    async *chunks() {
      yield await Promise.resolve(bytes);
    },
    get duplex(): never {
      throw new Error('a page does not upgrade');
    },
    cancel: () => undefined,
  };
}
