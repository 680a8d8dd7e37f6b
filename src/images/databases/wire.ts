/**
 * The simulated databases' wire protocol. The lab's clients send JSON frames. Any other input on the same port gets only the real
 * protocol's greeting, so real drivers don't work.
 */
import { DnsError, lookUp, NetworkError, type Connection, type Listener, type Message, type Process } from '#host';

/** A failed request. Network failures have the kind `name`, `refused`, `timeout` or `lost`, and servers define other kinds. */
export class DatabaseError extends Error {
  constructor(
    readonly kind: string,
    message = '',
  ) {
    super(message);
  }
}

/** Converts a caught network error or DatabaseError to a DatabaseError, and rethrows anything else. */
export function databaseErrorOf(error: unknown): DatabaseError {
  if (error instanceof DatabaseError) return error;
  if (error instanceof DnsError) return new DatabaseError('name', 'Name or service not known');
  if (!(error instanceof NetworkError)) throw error;
  if (error.code === 'ECONNREFUSED') return new DatabaseError('refused', 'Connection refused');
  return error.code === 'ETIMEDOUT' || error.code === 'EHOSTUNREACH'
    ? new DatabaseError('timeout', 'Connection timed out')
    : new DatabaseError('lost', 'Connection reset by peer');
}

/** The error for a feature that the lab doesn't support. */
export const unsupported = (what: string, known: string): DatabaseError =>
  new DatabaseError('unknown', `SIMULATED: the lab does not know "${what.trim().replace(/\s+/g, ' ').slice(0, 60)}". It knows ${known}.`);

/** The server side of a protocol. */
export interface Protocol<Request> {
  /** The protocol's name. A request meant for another protocol closes the connection. */
  readonly name: string;
  /** Sent as soon as a client connects. */
  readonly banner?: string;
  /** Returns the greeting for a client that isn't one of the lab's, and so sent no JSON frame. The connection then closes. */
  hello(text: string): string | Promise<string>;
  /** Handles a request from the address `from`. Throws DatabaseError to send an error. */
  answer(request: Request, from: string): unknown;
}

const REQUEST_CPU_MS = 0.3;
const ANSWER_TIMEOUT_MS = 10_000;
/** Matches the SQL statements and MongoDB methods that modify data. The lab counts each of them as a change that the user made. */
const WRITING = /(?:^|;)\s*(?:insert|update|replace|delete|remove|create|drop|alter|truncate|grant|revoke)/i;

/** Decodes a text or binary message. Returns undefined for an object. */
export const textIn = (message: Message | undefined): string | undefined =>
  typeof message === 'string' ? message : message instanceof Uint8Array ? new TextDecoder().decode(message) : undefined;

const FRAME_MARK = '\0lab ';

/**
 * Encodes a message as text, so that port forwarding can carry it. The trailing blank line makes a web server reject it instead of waiting.
 */
const frameOf = (fields: object): string => `${FRAME_MARK}${JSON.stringify(fields)}\r\n\r\n`;

/** Decodes a JSON frame. Returns undefined for any other message. */
function fieldsIn(message: Message): { to?: string; request?: unknown; answer?: unknown; kind?: string; reason?: string } | undefined {
  const text = textIn(message);
  try {
    return text?.startsWith(`${FRAME_MARK}{`) ? (JSON.parse(text.slice(FRAME_MARK.length)) as object) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Listens, runs `handle` for each connection, and then closes it. Rejects with DatabaseError if the port can't be bound. */
export function accept(
  process: Process,
  port: number,
  handle: (connection: Connection) => Promise<void>,
  address?: string,
): Promise<Listener> {
  return process.network
    .listen(port, address ? { address } : {}, (connection) => {
      void handle(connection)
        .catch((error: unknown) => {
          if (!(error instanceof NetworkError)) process.telemetry.log('error', String(error));
        })
        .then(() => connection.close());
    })
    .catch((error: unknown) => {
      throw error instanceof NetworkError ? new DatabaseError('bind', `could not bind to port ${port}: ${error.message}`) : error;
    });
}

export function serve<Request>(process: Process, port: number, protocol: Protocol<Request>, address?: string): Promise<Listener> {
  const handle = async (connection: Connection): Promise<void> => {
    if (protocol.banner) await connection.send(protocol.banner);
    for (let message = await connection.receive(); message !== undefined; message = await connection.receive()) {
      await process.spendCpu(REQUEST_CPU_MS);
      const [text, fields] = [textIn(message), fieldsIn(message)];
      if (text !== undefined && !fields) return connection.send(await protocol.hello(text));
      if (fields?.to !== protocol.name) return;
      try {
        await connection.send(frameOf({ answer: await protocol.answer(fields.request as Request, connection.peer.address) }));
      } catch (error) {
        const { kind, message: reason } = databaseErrorOf(error);
        await connection.send(frameOf({ kind, reason }));
      }
    }
  };
  return accept(process, port, handle, address);
}

/** Reads the next message. Rejects with NetworkError, including on a close or a timeout. */
export function nextMessage({ clock }: Process, connection: Connection, timeoutMs: number): Promise<Message> {
  return new Promise((resolve, reject) => {
    const stop = clock.after(timeoutMs, () => reject(new NetworkError('ETIMEDOUT', 'i/o timeout')));
    connection
      .receive()
      .finally(stop)
      .then(
        (message) => (message === undefined ? reject(new NetworkError('ECONNRESET', 'connection reset by peer')) : resolve(message)),
        reject,
      );
  });
}

/** A client for the protocol named `to`. It connects at its first call, and again after a call that broke the connection. */
export function clientOf<Request, Answer>(process: Process, to: string, host: string, port: number, timeoutMs = ANSWER_TIMEOUT_MS) {
  let connection: Connection | undefined;
  const close = (): void => {
    connection?.close();
    connection = undefined;
  };
  const call = async (request: Request): Promise<Answer | DatabaseError> => {
    try {
      connection ??= await process.network.dial((await lookUp(process, host))[0]!, port, { timeoutMs });
      const { sql, method } = request as { readonly sql?: string; readonly method?: string };
      if (WRITING.test(sql ?? method ?? '')) process.network.noteChange?.();
      await connection.send(frameOf({ to, request }));
      // If the first message isn't a frame, it's the server's banner, so read the next one.
      const fields =
        fieldsIn(await nextMessage(process, connection, timeoutMs)) ?? fieldsIn(await nextMessage(process, connection, timeoutMs));
      const { answer, kind = 'lost', reason } = fields ?? {};
      return answer === undefined ? new DatabaseError(kind, reason) : (answer as Answer);
    } catch (error) {
      close();
      return databaseErrorOf(error);
    }
  };
  return { call, close, once: (request: Request) => call(request).finally(close) };
}

/** Whether the error means that no server responded. */
export const isUnreachable = ({ kind }: DatabaseError): boolean => ['name', 'refused', 'timeout', 'lost'].includes(kind);
