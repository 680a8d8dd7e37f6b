/** Tells of what curl and wget ask for, in OpenTelemetry's words: so it can be followed, whoever typed it and wherever. */
import type { HeaderPairs, HttpResponse, Process } from '#host';

/** Adds the trace to the headers of a request. */
export type Traced = (headers: HeaderPairs) => HeaderPairs;

/** Fetches with a span around it; without an answer the span has no status. */
export async function told<Fetched extends { readonly response: HttpResponse }>(
  process: Process,
  url: URL,
  fetched: (traced: Traced) => Promise<Fetched>,
): Promise<Fetched> {
  const span = process.telemetry.span(process.name, {
    'url.full': url.href,
    'server.address': url.hostname,
    'client.address': process.network.addresses[0] ?? '',
  });
  // The real programs send no trace. By its state, servers that echo a request tell this one from one that was typed.
  const traced: Traced = (headers) =>
    headers.some(([name]) => name === 'traceparent' || name === 'tracestate')
      ? headers
      : [...headers, ['traceparent', span.traceparent], ['tracestate', 'lab=added']];
  let answer: Fetched | undefined;
  try {
    answer = await fetched(traced);
    return answer;
  } finally {
    span.end(answer && { 'http.response.status_code': answer.response.status });
  }
}
