/** Works out a request's timeout. A client can shorten the server's --request-timeout with `?timeout=`. */
import { badRequest } from '#apimachinery';
import { errorMessage, parseDuration } from '#stdlib';
import type { ApiServerConfig } from './config.ts';
import { isLongRunning } from './limits.ts';
import type { RequestInfo } from './request-info.ts';

/** Returns a request's timeout. Throws 400 if `?timeout=` isn't a duration. A long-running request ignores the parameter. */
export function requestTimeoutMs(config: ApiServerConfig, info: RequestInfo): number {
  const text = info.query.get('timeout');
  if (!text || isLongRunning(info)) return config.requestTimeoutMs;
  try {
    const ms = parseDuration(text);
    return ms > 0 ? Math.min(ms, config.requestTimeoutMs) : config.requestTimeoutMs;
  } catch (error) {
    throw badRequest(`invalid timeout specified in the request URL - ${errorMessage(error)}`);
  }
}
