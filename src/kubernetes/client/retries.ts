/** Sends a request again after a Retry-After response or a reset connection, as client-go does. */
import { header, type Clock, type HttpResponse } from '#host';
import { RequestError } from './request-error.ts';

const RETRIES_MAX = 10;
const RESET_RETRY_MS = 1000;

export interface RetryOptions {
  readonly signal?: AbortSignal;
  /** The longest wait before a retry, whatever Retry-After asks for. */
  readonly retryAfterMaxMs?: number;
  /** Called after each wait, with the response that requested the retry. The first retry is attempt 1. */
  readonly beforeRetry?: (response: HttpResponse, waitedMs: number, attempt: number) => Promise<void>;
}

function retryAfterMs({ status, headers }: HttpResponse): number | undefined {
  const text = status === 429 || status >= 500 ? header(headers, 'retry-after') : undefined;
  return text !== undefined && /^\d+$/.test(text) ? Number(text) * 1000 : undefined;
}

const isReset = (error: unknown): boolean => error instanceof RequestError && error.code === 'ECONNRESET';

/**
 * Sends a request, and retries it after each Retry-After. `timeoutMs` covers all attempts, and `send` gets the remaining time. Returns
 * undefined if the time runs out between two attempts.
 *
 * With `retriesResets`, it also retries if the connection is closed before the response, as by a load balancer that chose a stopped server.
 */
export async function sendWithRetries(
  clock: Clock,
  timeoutMs: number,
  { signal, beforeRetry, retryAfterMaxMs = Infinity }: RetryOptions,
  send: (leftMs: number) => Promise<HttpResponse>,
  retriesResets = false,
): Promise<HttpResponse | undefined> {
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  const left = (): number => Math.max(0, deadlineMs - clock.monotonicMs());
  for (let attempt = 1, leftMs = timeoutMs; ; attempt++) {
    let response: HttpResponse | undefined;
    try {
      response = await send(leftMs);
    } catch (error) {
      if (!retriesResets || !isReset(error) || attempt > RETRIES_MAX || left() <= RESET_RETRY_MS) throw error;
    }
    const askedMs = response ? retryAfterMs(response) : RESET_RETRY_MS;
    if (askedMs === undefined || attempt > RETRIES_MAX) return response;
    const waitMs = Math.min(askedMs, retryAfterMaxMs);
    response?.cancel();
    leftMs = left();
    await clock.sleep(Math.min(waitMs, leftMs), signal);
    if (waitMs >= leftMs) return undefined;
    if (response) await beforeRetry?.(response, waitMs, attempt);
    leftMs = left();
    if (leftMs === 0) return undefined;
  }
}
