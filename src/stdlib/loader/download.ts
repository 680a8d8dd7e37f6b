/** Downloads a file from the lab's site. It uses an idle timeout, so a slow link can take as long as it needs. */

/** The idle timeout of each attempt. */
const IDLE_TIMEOUTS_MS = [5_000, 10_000, 20_000] as const;
const RETRY_AFTER_MS = 300;

/** The Web Lock that a page holds while its learner is working. The downloads for the offline copy wait for it. */
export const LEARNER_LOCK = 'tabernetes learner is working';

/**
 * The functions that restart each download's idle timeout. Data for any download restarts them all, because a request may be waiting for a
 * connection that another one is using.
 */
const restarts = new Set<() => void>();

/** Creates the error for a failed download. Don't reword its message: src/ui/components/missing-files.ts matches it. */
export const missingFile = (url: string, cause?: unknown): Error => new Error(`the file ${url} could not be loaded`, { cause });

async function fetchWhole(url: string, init: RequestInit, limitMs: number): Promise<Response> {
  const silence = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const restart = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), limitMs);
  };
  restarts.add(restart);
  restart();
  try {
    const response = await fetch(url, { ...init, signal: silence.signal });
    // Read a clone to watch the progress. The original response keeps its whole body for the caller.
    const reader = response.clone().body?.getReader();
    while (reader && !(await reader.read()).done) if (response.ok) for (const each of restarts) each();
    return response;
  } finally {
    clearTimeout(timer);
    restarts.delete(restart);
  }
}

async function fetchUntil(url: string, init: RequestInit, isFinal: (response: Response) => boolean): Promise<Response> {
  let cause: unknown;
  for (const [attempt, limitMs] of IDLE_TIMEOUTS_MS.entries()) {
    if (attempt > 0) await new Promise((resolve) => setTimeout(resolve, attempt * RETRY_AFTER_MS));
    try {
      // Bypass the cache on a retry, because it may hold the failure, or make this request wait for the stalled one.
      const response = await fetchWhole(url, attempt > 0 ? { ...init, cache: 'reload' } : init, limitMs);
      if (isFinal(response)) return response;
      cause = `HTTP ${response.status}`;
    } catch (error) {
      cause = error;
    }
  }
  throw missingFile(url, cause);
}

/**
 * Downloads a whole file. An unexpected HTML response counts as a failure, because some hosts serve their start page for a missing file.
 */
export const download = (url: string, init: RequestInit = {}): Promise<Response> =>
  fetchUntil(url, init, ({ ok, headers }) => ok && (/\.html?$/.test(url) || !headers.get('content-type')?.includes('text/html')));

/**
 * Downloads the latest version of an optional file, such as one that a teacher added. It also resolves for an error response such as 404.
 */
export const downloadOptional = (url: string, init: RequestInit = {}): Promise<Response> =>
  fetchUntil(url, { cache: 'no-cache', ...init }, (response) => !isTemporaryFailure(response));

export const isTemporaryFailure = ({ status }: Response): boolean => status >= 500 || status === 408 || status === 429;
