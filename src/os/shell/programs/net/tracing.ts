/** Records an OpenTelemetry span for each request from curl and wget, so that it can be traced from any machine or pod. */
import type { HeaderPairs, HttpResponse, Process } from '#host';

/** The trace context to attach to a request. */
export interface Traced {
  headers(given: HeaderPairs): HeaderPairs;
  /** Tags the connection, so that kernels report its path. Only requests from the workstation have it. */
  readonly traceparent: string | undefined;
}

/** Wraps a request in a span. The span has no status code if there is no response. */
export async function traceFetch<Fetched extends { readonly response: HttpResponse }>(
  process: Process,
  url: URL,
  fetched: (traced: Traced) => Promise<Fetched>,
): Promise<Fetched> {
  const span = process.telemetry.span(process.name, {
    'url.full': url.href,
    'server.address': url.hostname,
    'client.address': process.network.addresses[0] ?? '',
  });
  // The real programs send no trace headers. `tracestate` lets echo servers distinguish these from headers that the user set.
  const withTrace = (headers: HeaderPairs): HeaderPairs =>
    headers.some(([name]) => name === 'traceparent' || name === 'tracestate')
      ? headers
      : [...headers, ['traceparent', span.traceparent], ['tracestate', 'lab=added']];
  let answer: Fetched | undefined;
  try {
    answer = await fetched({ headers: withTrace, traceparent: process.hostname === 'workstation' ? span.traceparent : undefined });
    return answer;
  } finally {
    span.end(answer && { 'http.response.status_code': answer.response.status });
  }
}
