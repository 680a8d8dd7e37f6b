/** Fetches a file from the lab's own site or from its real host. No other code in the page contacts another host. */
import { chunksOf } from '#lab/watch';
import { ignoreFailure } from '#stdlib';
import type { english } from '#texts/en/downloads.ts';
import { policyAllows, RAW_HOST, sitePathOf } from '../../model/download-urls.ts';

export const FILE_BYTES_MAX = 16 * 1024 ** 2;
const DOWNLOAD_TIMEOUT_MS = 60_000;
/** How long to wait for an unresponsive host if there is a saved copy. */
const REFRESH_RESPONSE_TIMEOUT_MS = 5_000;
/** How long to wait for the site before using a saved or built-in file. The service worker falls back to its own copy sooner than this. */
const SITE_RESPONSE_TIMEOUT_MS = 5_000;

/** Why a download failed: a named cause, or the HTTP status of the host's response. */
export type DownloadFailure = keyof typeof english.causes | number;

/**
 * Reads a body up to the size limit. It counts the bytes as they arrive, because `Content-Length` may be missing or describe compressed
 * data.
 */
async function readBody({ body }: Response): Promise<Uint8Array | 'tooLarge'> {
  const chunks: BlobPart[] = [];
  let size = 0;
  for await (const chunk of body ? chunksOf(body) : []) {
    size += chunk.length;
    if (size > FILE_BYTES_MAX) return 'tooLarge';
    chunks.push(chunk as Uint8Array<ArrayBuffer>);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/**
 * Looks for a URL's file in the site's `downloads` folder. There's no index of those files, so a teacher can add one without rebuilding.
 */
export async function fetchFromSite(url: string): Promise<Uint8Array | 'tooLarge' | undefined> {
  const path = sitePathOf(url);
  if (!path || location.protocol === 'file:') return undefined;
  const fetching = fetch(path, { cache: 'no-cache', redirect: 'manual', signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) });
  const silence = new Promise<undefined>((resolve) =>
    AbortSignal.timeout(SITE_RESPONSE_TIMEOUT_MS).addEventListener('abort', () => resolve(undefined)),
  );
  const response = await Promise.race([ignoreFailure(fetching, 'the other sources work without the site'), silence]);
  // Some servers answer every unknown path with their start page.
  const isStartPage = response?.headers.get('content-type')?.includes('text/html') && !path.endsWith('.html');
  return response?.ok && !isStartPage ? readBody(response) : undefined;
}

/**
 * Predicts a failure without contacting the host, to avoid a pointless permission prompt. It refetches the page, which is the only way to
 * read its own CSP header.
 */
export async function foreseeFailure(url: string): Promise<DownloadFailure | undefined> {
  if (!navigator.onLine) return 'offline';
  const fetching = fetch(location.href.replace(/[?#].*/, ''), {
    redirect: 'manual',
    signal: AbortSignal.timeout(SITE_RESPONSE_TIMEOUT_MS),
  });
  const page = await ignoreFailure(fetching, 'the browser still enforces a policy that the page cannot read');
  return policyAllows(page?.headers.get('content-security-policy') ?? '', url, location.host) ? undefined : 'policy';
}

/** Downloads a file from its real host. The caller must have the learner's permission. */
export async function fetchFromHost(url: string, command: AbortSignal, hasCopy = false): Promise<Uint8Array | DownloadFailure> {
  const timeout = AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS);
  const silence = new AbortController();
  const responseTimeout = hasCopy ? AbortSignal.timeout(REFRESH_RESPONSE_TIMEOUT_MS) : undefined;
  const giveUp = (): void => silence.abort();
  responseTimeout?.addEventListener('abort', giveUp);
  try {
    const response = await fetch(url, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      redirect: 'manual',
      cache: 'no-store',
      signal: AbortSignal.any([command, timeout, silence.signal]),
    });
    responseTimeout?.removeEventListener('abort', giveUp);
    if (response.type === 'opaqueredirect') return 'redirect';
    if (response.ok) return await readBody(response);
    await response.body?.cancel();
    return response.status;
  } catch {
    if (timeout.aborted) return 'timeout';
    if (silence.signal.aborted) return 'silent';
    if (!navigator.onLine) return 'offline';
    // Guess the cause, because a browser doesn't say why a request failed. On GitHub Pages, it may also be a redirect without a CORS
    // header.
    return new URL(url).host === RAW_HOST ? 'blocked' : 'blockedOrMoved';
  }
}
