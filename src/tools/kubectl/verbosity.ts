/**
 * With -v=6 or higher, kubectl logs its requests to standard error in klog format. Level 7 adds headers, 8 bodies, and 9 a curl command.
 */
import { klogLine, pathWithTimeout, type RawRequest, type RestClient } from '#client';
import { HTTP_REASONS, type HttpResponse, type Process } from '#host';
import { formatDuration } from '#stdlib';

const RETRIES_LEVEL = 4;
/** The lowest level that logs requests. */
const REQUESTS_LEVEL = 6;
const HEADERS_LEVEL = 7;
const BODIES_LEVEL = 8;
const CURL_LEVEL = 9;

/** client-go's feature gates, which are logged before the first request. */
const GATES = {
  ClientsAllowCBOR: false,
  ClientsPreferCBOR: false,
  InOrderInformers: true,
  InformerResourceVersion: false,
  WatchListClient: false,
};

const block = (lines: readonly string[]): string => `<\n${lines.map((line) => `\t${line}\n`).join('')} >`;
const canonical = (name: string): string => name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase());
const headerLines = (headers: Iterable<readonly [string, string]>): string[] =>
  [...headers].map(([name, value]) => `${canonical(name)}: ${value}`).sort();
const bodyText = (text: string): string => (text === '' ? '""' : block([text.trimEnd()]));

/** Returns a response whose body can be read again after logging has consumed it. */
const reread = (response: HttpResponse, text: string): HttpResponse =>
  Object.create(response, {
    text: { value: () => Promise.resolve(text) },
    chunks: {
      async *value() {
        yield await Promise.resolve(new TextEncoder().encode(text));
      },
    },
  }) as HttpResponse;

/** Wraps the client to log requests and responses according to `level`. `path` is the kubeconfig's path. */
export function loggingClient(process: Process, client: RestClient, level: number, path: string, userAgent: string): RestClient {
  if (level < RETRIES_LEVEL) return client;
  const log = (source: string, message: string): Promise<void> =>
    process.stderr.write(klogLine('info', process.clock.wallMs(), process.pid, source, message));
  let isFirst = true;
  const begin = async (): Promise<void> => {
    if (!isFirst || level < REQUESTS_LEVEL) return;
    isFirst = false;
    await log('loader.go:402', `Config loaded from file:  ${path}`);
    for (const [gate, isOn] of Object.entries(GATES))
      await log('envvar.go:172', `"Feature gate default state" feature="${gate}" enabled=${isOn}`);
  };
  const request = async (raw: RawRequest): Promise<HttpResponse> => {
    await begin();
    const url = `${client.config.server}${pathWithTimeout(raw, client.config)}`;
    const where = `verb="${raw.method}" url="${url}"`;
    const headers = headerLines([
      ...(raw.headers ?? []).filter(([name]) => name !== 'traceparent'),
      ['user-agent', userAgent],
      ...(client.config.token?.() ? [['authorization', 'Bearer <masked>'] as const] : []),
    ]);
    const sent = raw.body === undefined ? '' : typeof raw.body === 'string' ? raw.body : JSON.stringify(raw.body);
    if (level >= BODIES_LEVEL) await log('helper.go:105', `"Request Body" body=${bodyText(sent)}`);
    const curl = `curl -v -X${raw.method}  ${headers.map((line) => `-H "${line}"`).join(' ')} '${url}'`;
    if (level >= HEADERS_LEVEL)
      await log(
        'round_trippers.go:527',
        `"Request" ${level >= CURL_LEVEL ? `curlCommand=${block([curl])}` : `${where} headers=${block(headers)}`}`,
      );
    let startMs = process.clock.monotonicMs();
    async function logResponse(response: HttpResponse, waitedMs = 0): Promise<void> {
      if (level < REQUESTS_LEVEL) return;
      const status = `status="${response.status} ${HTTP_REASONS[response.status] ?? ''}"`;
      const took = `milliseconds=${Math.round(process.clock.monotonicMs() - waitedMs - startMs)}`;
      const got = level >= BODIES_LEVEL ? ` headers=${block(headerLines(response.headers))}` : '';
      await log(
        'round_trippers.go:632',
        `"Response" ${level === HEADERS_LEVEL || level === BODIES_LEVEL ? '' : `${where} `}${status}${got} ${took}`,
      );
    }
    async function beforeRetry(refusal: HttpResponse, waitedMs: number, attempt: number): Promise<void> {
      await logResponse(refusal, waitedMs);
      await log('with_retry.go:234', `"Got a Retry-After response" delay="${formatDuration(waitedMs)}" attempt=${attempt} url="${url}"`);
      startMs = process.clock.monotonicMs();
    }
    const response = await client.request({ ...raw, beforeRetry });
    await logResponse(response);
    // Don't log the body of a watch, which never ends, or of an upgraded connection.
    if (level < BODIES_LEVEL || response.status === 101 || raw.timeoutMs === Infinity) return response;
    const text = await response.text();
    await log('helper.go:105', `"Response Body" body=${bodyText(text)}`);
    return reread(response, text);
  };
  return Object.create(client, { request: { value: request } }) as RestClient;
}
