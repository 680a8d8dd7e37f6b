/**
 * Connection errors as client-go reports them, in the format of Go's url.Error: `Get "https://10.0.0.10:6443/api": dial tcp 10.0.0.10:6443:
 * connect: connection refused`.
 */
import { NetworkError, type NetworkErrorCode } from '#host';

/** Thrown when there is no response, because the connection failed or the request timed out. */
export class RequestError extends Error {
  constructor(
    /** The cause's POSIX code, or ENOTFOUND for an unknown host name. */
    readonly code: NetworkErrorCode | 'ENOTFOUND',
    /** The cause as Go's net package prints it: `dial tcp 10.0.0.10:6443: connect: connection refused`. */
    readonly reason: string,
    readonly method: string,
    readonly url: string,
    /** The host and port, such as `10.0.0.10:6443`. */
    readonly host: string,
    options?: ErrorOptions,
  ) {
    super(`${method.slice(0, 1)}${method.slice(1).toLowerCase()} "${url}": ${reason}`, options);
    this.name = 'RequestError';
  }
}

/** The request's time ran out while it was waiting to be retried. */
export class RetryTimeoutError extends RequestError {
  constructor(method: string, url: string, host: string) {
    super('ETIMEDOUT', 'client rate limiter Wait returned an error: context deadline exceeded', method, url, host);
    this.message = this.reason;
  }
}

/** Formats a NetworkError as Go does, with `dial tcp ADDRESS` in front of a failure to connect. */
function reasonOf(error: NetworkError, host: string): string {
  if (error.kind === 'unknown-host') return error.message;
  if (error.kind === 'server-expects-plain') return 'http: server gave HTTP response to HTTPS client';
  if (error.kind === 'handshake-timeout') return 'net/http: TLS handshake timeout';
  if (error.code === 'EHOSTUNREACH' || error.kind === 'dial-timeout') return `dial tcp ${host}: ${error.message}`;
  if (error.code === 'ECONNREFUSED') return `dial tcp ${host}: connect: connection refused`;
  return error.message;
}

/** Wraps a NetworkError in a RequestError. Other errors are returned unchanged. */
export function requestErrorOf(error: unknown, method: string, url: string, host: string): unknown {
  return error instanceof NetworkError ? new RequestError(error.code, reasonOf(error, host), method, url, host, { cause: error }) : error;
}
