/** Records an OpenTelemetry span for each request from curl and wget, so that it can be traced from any machine or pod. */
import type { HeaderPairs, HttpResponse, Process } from '#host';

/** The trace context to attach to a request. */
export interface Traced {
  headers(given: HeaderPairs): HeaderPairs;
  /** Tags the connection, so that the simulated kernels report the path that it takes. It's set only for requests from the workstation. */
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
  // Real curl and wget send no trace headers. `lab=added` lets an echo server tell the lab's headers from those that the user set.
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
