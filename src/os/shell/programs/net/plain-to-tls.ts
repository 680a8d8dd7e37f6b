/** Go's servers answer plain HTTP on a TLS port with status 400. The lab's network reports that as a failed dial. */
import { NetworkError, type HttpResponse } from '#host';
import { pageResponse } from '../../outside.ts';

/** Returns the server's response if the error is such a refusal. Throws any other error again. */
export function plainToTlsResponse(error: unknown): HttpResponse {
  if (!(error instanceof NetworkError && error.kind === 'server-expects-tls')) throw error;
  const bytes = new TextEncoder().encode('Client sent an HTTP request to an HTTPS server.\n');
  return pageResponse({ status: 400, contentType: 'text/plain', bytes });
}
