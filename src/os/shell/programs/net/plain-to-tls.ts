/** Go's servers answer plain HTTP on a TLS port with status 400. The lab's network reports that as a failed dial. */
import { NetworkError, type HttpResponse } from '#host';
import { pageResponse } from '../../outside.ts';

/** Turns the error for plain HTTP on a TLS port into the 400 response that a Go server sends. Rethrows any other error. */
export function plainToTlsResponse(error: unknown): HttpResponse {
  if (!(error instanceof NetworkError && error.kind === 'server-expects-tls')) throw error;
  const bytes = new TextEncoder().encode('Client sent an HTTP request to an HTTPS server.\n');
  return pageResponse({ status: 400, contentType: 'text/plain', bytes });
}
