/** Helpers for the images' small HTTP servers, which serve one handler on one port until SIGTERM or SIGINT. */
import {
  withCpuCost,
  header,
  listenHttp,
  NetworkError,
  type HeaderPairs,
  type HttpAnswer,
  type HttpHandler,
  type Listener,
  type Process,
} from '#host';

/** Removes the trace headers that the lab's curl and wget add, because the real clients wouldn't send them. */
export const untraced = (headers: HeaderPairs): HeaderPairs =>
  header(headers, 'tracestate') === 'lab=added' ? headers.filter(([name]) => name !== 'traceparent' && name !== 'tracestate') : headers;

export const text = (body: string, status = 200, headers: readonly (readonly [string, string])[] = []): HttpAnswer => ({
  status,
  headers: [['content-type', 'text/plain; charset=utf-8'], ['content-length', String(new TextEncoder().encode(body).length)], ...headers],
  body,
});

export const escapeHtml = (given: string): string =>
  given.replace(/[&<>"]/g, (character) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[character]!);

export const json = (value: unknown, status = 200, ending = ''): HttpAnswer => {
  const body = JSON.stringify(value) + ending;
  return {
    status,
    headers: [
      ['content-type', 'application/json'],
      ['content-length', String(new TextEncoder().encode(body).length)],
    ],
    body,
  };
};

/** Adds the Date header, as Go's HTTP server does. */
const withDate = ({ clock }: Process, answer: HttpAnswer): HttpAnswer => ({
  ...answer,
  headers: [...answer.headers, ['date', new Date(clock.wallMs()).toUTCString()]],
});

/** Splits a request target into its path and query. */
export function targetOf(path: string): { readonly path: string; readonly query: URLSearchParams } {
  const at = path.indexOf('?');
  return { path: at < 0 ? path : path.slice(0, at), query: new URLSearchParams(at < 0 ? '' : path.slice(at + 1)) };
}

/** Waits for TERM or INT. */
export const untilTerminated = (process: Process): Promise<void> =>
  new Promise((resolve) => {
    for (const signal of ['TERM', 'INT'] as const) process.onSignal(signal, () => resolve());
  });

/** Starts an HTTP server. If the port is in use, it prints Go's error to stderr and returns undefined. */
export async function listenOn(process: Process, port: number, handler: HttpHandler, address?: string): Promise<Listener | undefined> {
  try {
    return await listenHttp(
      process.network,
      port,
      address === undefined || address === '' || address === '0.0.0.0' ? {} : { address },
      withCpuCost(process, async (request) => withDate(process, await handler(request))),
      (error) => process.telemetry.log('error', String(error)),
    );
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    await process.stderr.write(`listen tcp ${address ?? ''}:${port}: bind: address already in use\n`);
    return undefined;
  }
}

/** Serves HTTP until SIGTERM or SIGINT, and resolves to the exit code: 0, or 1 if the port is in use. */
export async function serveUntilTerminated(process: Process, port: number, handler: HttpHandler): Promise<number> {
  const terminated = untilTerminated(process);
  const listener = await listenOn(process, port, handler);
  if (!listener) return 1;
  await terminated;
  listener.close();
  return 0;
}
