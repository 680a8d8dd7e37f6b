/** Limits a request's time and the size of its body. */
import { formatJson, requestEntityTooLarge, StatusError, timeout } from '#apimachinery';
import { header, type Clock, type IncomingRequest } from '#host';
import { isProtobuf, loadProtobuf } from './media-types.ts';
import type { RequestInfo } from './request-info.ts';
import type { ApiServerOptions } from './core.ts';

const BODY_BYTES_MAX = 3 * 1024 * 1024;

/** The longest that the handler of a write waits, whatever the request's timeout. */
export const WRITE_TIMEOUT_MS = 34_000;

const REQUEST_TIMED_OUT = 'request did not complete within the allotted timeout';

export const requestTimedOut = (): StatusError => timeout(REQUEST_TIMED_OUT);
export const isRequestTimedOut = (error: unknown): error is StatusError =>
  error instanceof StatusError && error.message === `Timeout: ${REQUEST_TIMED_OUT}`;
export const writeTimedOut = (): StatusError => timeout('request did not complete within requested timeout - context deadline exceeded');

/** The verbs that `WRITE_TIMEOUT_MS` applies to. Deleting a collection may take longer. */
export const LIMITED_WRITES: readonly string[] = ['create', 'update', 'patch', 'delete'];

const longRunningSubresources = new Set(['log', 'exec', 'attach', 'portforward', 'proxy']);

/** Long-running requests are exempt from the request timeout. */
export function isLongRunning(info: RequestInfo): boolean {
  return info.verb === 'watch' || longRunningSubresources.has(info.subresource);
}

export const isReadOnly = ({ method }: RequestInfo): boolean => method === 'GET' || method === 'HEAD';

const tooLarge = (): Error => requestEntityTooLarge(`limit is ${BODY_BYTES_MAX}`);

async function readBytes(request: IncomingRequest): Promise<Uint8Array> {
  const encoder = new TextEncoder();
  let bytes = new Uint8Array();
  for await (const chunk of request.chunks()) {
    const part = typeof chunk === 'string' ? encoder.encode(chunk) : chunk;
    if (bytes.length + part.length > BODY_BYTES_MAX) throw tooLarge();
    const longer = new Uint8Array(bytes.length + part.length);
    longer.set(bytes);
    longer.set(part, bytes.length);
    bytes = longer;
  }
  return bytes;
}

/** Reads a body as text, and converts protobuf to JSON. Throws 413 if it's too large, and 400 for invalid protobuf. */
export async function readLimitedBody(request: IncomingRequest, { load, config }: ApiServerOptions): Promise<string> {
  if (isProtobuf(header(request.headers, 'content-type'))) {
    const bytes = await readBytes(request);
    return bytes.length === 0 ? '' : formatJson((await load(loadProtobuf)).decodeProtobuf(bytes, config.release));
  }
  try {
    const text = await request.text(BODY_BYTES_MAX);
    return text;
  } catch (error) {
    if (error instanceof RangeError) throw tooLarge();
    throw error;
  }
}

/** Rejects with the result of `onTimeout` if `work` takes longer than `ms`. */
export function withTimeout<T>(clock: Clock, ms: number, work: Promise<T>, onTimeout: () => Error = requestTimedOut): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = clock.after(ms, () => reject(onTimeout()));
    work.then(
      (value) => {
        stop();
        resolve(value);
      },
      (error: unknown) => {
        stop();
        reject(error);
      },
    );
  });
}
