/**
 * Carries a simulated connection over a plain byte stream, such as a forwarded port. The lab's structured HTTP frames become HTTP/1.1, and
 * text and bytes pass unchanged.
 */
import { serveHttp } from './http.ts';
import type { HttpAnswer, IncomingRequest } from './http-messages.ts';
import { bodyHeaders, byteInput, headBytes, readBody, readHeaders, sendBodyBytes } from './http-bytes.ts';
import { NetworkError, type Connection } from './network.ts';
import { createPipe } from '../machine/streams.ts';

/** The byte stream to the remote side. */
export interface ByteWire {
  send(bytes: Uint8Array): Promise<void>;
  /** Resolves to undefined at the end of the stream, and rejects if it breaks. */
  receive(): Promise<Uint8Array | undefined>;
  end(): void;
}

/**
 * Carries an accepted connection over `wire` until either side ends. Rejects if the wire fails, unless the client has already disconnected.
 */
export async function tunnelBytes(connection: Connection, wire: ByteWire, onFault: (error: unknown) => void): Promise<void> {
  const answers = createPipe();
  const input = byteInput(() => answers.reader.read());
  let speaksHttp = false;
  let isOver = false;
  let last: Promise<void> = Promise.resolve();
  connection.onEnd(() => {
    isOver = true;
    answers.reader.cancel();
    wire.end();
  });
  const exchange = async (request: IncomingRequest, done: () => void): Promise<HttpAnswer> => {
    const isStreaming = request.headers.some(([name]) => name === 'transfer-encoding');
    const body = isStreaming || request.headers.some(([name]) => name === 'content-length') ? request.chunks() : await request.text();
    const { headers, isChunked } = bodyHeaders(request.headers, body);
    const hasBody = !(typeof body === 'string' && body === '');
    await wire.send(
      headBytes(`${request.method} ${request.path} HTTP/1.1`, hasBody ? headers : headers.filter(([name]) => name !== 'content-length')),
    );
    if (hasBody) await sendBodyBytes(body, isChunked, (bytes) => wire.send(bytes));
    const lines = await input.head();
    if (!lines) throw new NetworkError('ECONNRESET', 'EOF', 'eof');
    const status = Number(lines[0]!.split(' ')[1]);
    const answered = readHeaders(lines.slice(1));
    const isEmpty = request.method === 'HEAD' || status === 204 || status === 304;
    const chunks = async function* (): AsyncGenerator<Uint8Array> {
      let isWhole = false;
      try {
        if (!isEmpty) yield* readBody(input, answered, true);
        isWhole = true;
      } finally {
        // The unread rest of this response would corrupt the next one, so close the wire.
        if (!isWhole) wire.end();
        done();
      }
    };
    return { status, headers: answered.filter(([name]) => name !== 'transfer-encoding' && name !== 'connection'), body: chunks() };
  };
  serveHttp(
    connection,
    async (request) => {
      speaksHttp = true;
      const before = last;
      let done: () => void = () => undefined;
      last = new Promise((resolve) => (done = resolve));
      await before;
      return exchange(request, done);
    },
    onFault,
    (first) => {
      const up = async (): Promise<void> => {
        const encoder = new TextEncoder();
        for (let message: unknown = first; message !== undefined; message = await connection.receive())
          if (typeof message === 'string' || message instanceof Uint8Array)
            await wire.send(typeof message === 'string' ? encoder.encode(message) : message);
        wire.end();
      };
      // Ignore errors after the client has disconnected. `onEnd` has already closed the wire.
      up().catch((error: unknown) => (isOver ? undefined : onFault(error)));
    },
  );
  try {
    for (let bytes = await wire.receive(); bytes; bytes = await wire.receive()) {
      if (speaksHttp) await answers.writer.write(bytes);
      else await connection.send(bytes);
    }
  } catch (error) {
    if (!isOver) throw error;
  }
  answers.writer.close();
  if (!speaksHttp) connection.close();
  else await last;
}
