/**
 * A WebSocket server (RFC 6455) on a Node socket, for the attached tab and for kubectl's exec, attach and port-forward. Extensions such as
 * compression aren't supported.
 */
import { createHash } from 'node:crypto';
import type { Duplex } from 'node:stream';

type WebSocketMessage = string | Uint8Array;

export interface WebSocketConnection {
  /** Resolves when the message is written to the socket, which provides backpressure. */
  send(message: WebSocketMessage): Promise<void>;
  /** Begins the closing handshake; a second call does nothing. */
  close(code?: number, reason?: string): void;
  /** Stops reading from the socket until `resume` is called. */
  pause(): void;
  resume(): void;
  onMessage(listener: (message: WebSocketMessage) => void): void;
  /** The listener is called once, when both directions are closed. */
  onClose(listener: () => void): void;
}

/** The GUID that RFC 6455 appends to the client's key to compute Sec-WebSocket-Accept. */
const HANDSHAKE_ID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
/** The largest accepted message, far above anything that Kubernetes sends. A longer one closes the connection. */
const MAX_MESSAGE_BYTES = 16 * 1024 * 1024;
/** How long to wait for the client's Close frame before destroying the socket. */
const CLOSE_WITHIN_MS = 2_000;

const OPCODE = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;

function encodeFrame(opcode: number, payload: Uint8Array): Buffer {
  const { length } = payload;
  const extended = length < 126 ? 0 : length < 65_536 ? 2 : 8;
  const head = Buffer.alloc(2 + extended);
  head[0] = 0x80 | opcode;
  head[1] = extended === 0 ? length : extended === 2 ? 126 : 127;
  if (extended === 2) head.writeUInt16BE(length, 2);
  if (extended === 8) head.writeBigUInt64BE(BigInt(length), 2);
  return Buffer.concat([head, payload]);
}

interface Frame {
  readonly isLast: boolean;
  readonly opcode: number;
  readonly payload: Buffer;
  /** The number of input bytes consumed. */
  readonly size: number;
}

/** Decodes the first frame. Returns undefined if it's incomplete, or an error message if it violates the protocol. */
function decodeFrame(input: Buffer): Frame | string | undefined {
  if (input.length < 2) return undefined;
  const [first = 0, second = 0] = input;
  if ((first & 0x70) !== 0) return 'reserved bits are set';
  if ((second & 0x80) === 0) return 'a frame of the client is not masked';
  const short = second & 0x7f;
  const extended = short === 126 ? 2 : short === 127 ? 8 : 0;
  const headBytes = 2 + extended + 4;
  if (input.length < headBytes) return undefined;
  const length = extended === 0 ? short : extended === 2 ? input.readUInt16BE(2) : Number(input.readBigUInt64BE(2));
  if (length > MAX_MESSAGE_BYTES) return 'the frame is too long';
  if (input.length < headBytes + length) return undefined;
  const mask = input.subarray(headBytes - 4, headBytes);
  const payload = Buffer.from(input.subarray(headBytes, headBytes + length));
  for (let at = 0; at < length; at += 1) payload[at] = payload[at]! ^ mask[at & 3]!;
  return { isLast: (first & 0x80) !== 0, opcode: first & 0x0f, payload, size: headBytes + length };
}

class ServerWebSocket implements WebSocketConnection {
  #input: Buffer;
  #parts: Buffer[] = [];
  #partsOpcode = 0;
  #isClosing = false;
  #isOver = false;
  readonly #socket: Duplex;
  readonly #messageListeners: ((message: WebSocketMessage) => void)[] = [];
  readonly #closeListeners: (() => void)[] = [];
  #buffered: WebSocketMessage[] = [];

  constructor(socket: Duplex, head: Buffer) {
    this.#socket = socket;
    this.#input = head;
    socket.on('data', (data: Buffer) => this.#receive(data));
    // Close our side too. Node would leave an upgraded connection half open after the peer disconnects.
    socket.on('end', () => socket.end());
    socket.on('close', () => this.#end());
    // Cleanup happens in the 'close' handler, which runs after every error.
    socket.on('error', () => socket.destroy());
    if (head.length > 0) setImmediate(() => this.#receive(Buffer.alloc(0)));
  }

  #receive(data: Buffer): void {
    this.#input = this.#input.length === 0 ? data : Buffer.concat([this.#input, data]);
    for (;;) {
      const frame = decodeFrame(this.#input);
      if (frame === undefined) return;
      if (typeof frame === 'string') return this.close(1002, frame);
      this.#input = this.#input.subarray(frame.size);
      this.#handleFrame(frame);
    }
  }

  #handleFrame({ isLast, opcode, payload }: Frame): void {
    if (opcode === OPCODE.ping) return void this.#write(OPCODE.pong, payload);
    if (opcode === OPCODE.pong) return;
    if (opcode === OPCODE.close) {
      if (!this.#isClosing) void this.#write(OPCODE.close, payload.subarray(0, 2));
      this.#isClosing = true;
      this.#socket.end();
      return this.#end();
    }
    if (opcode !== OPCODE.continuation) this.#partsOpcode = opcode;
    this.#parts.push(payload);
    const length = this.#parts.reduce((sum, part) => sum + part.length, 0);
    if (length > MAX_MESSAGE_BYTES) return this.close(1009, 'the message is too long');
    if (!isLast) return;
    const whole = this.#parts.length === 1 ? this.#parts[0]! : Buffer.concat(this.#parts);
    this.#parts = [];
    this.#onMessage(this.#partsOpcode === OPCODE.text ? whole.toString('utf8') : new Uint8Array(whole));
  }

  #onMessage(message: WebSocketMessage): void {
    if (this.#messageListeners.length === 0) this.#buffered.push(message);
    for (const listener of this.#messageListeners) listener(message);
  }

  #write(opcode: number, payload: Uint8Array): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isOver) return resolve();
      this.#socket.write(encodeFrame(opcode, payload), () => resolve());
    });
  }

  #end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    for (const listener of this.#closeListeners) listener();
  }

  send(message: WebSocketMessage): Promise<void> {
    if (this.#isClosing) return Promise.resolve();
    return typeof message === 'string' ? this.#write(OPCODE.text, Buffer.from(message)) : this.#write(OPCODE.binary, message);
  }

  close(code = 1000, reason = ''): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    const payload = Buffer.alloc(2 + Buffer.byteLength(reason));
    payload.writeUInt16BE(code, 0);
    payload.write(reason, 2);
    void this.#write(OPCODE.close, payload);
    setTimeout(() => this.#socket.destroy(), CLOSE_WITHIN_MS).unref();
  }

  pause(): void {
    this.#socket.pause();
  }
  resume(): void {
    this.#socket.resume();
  }
  onMessage(listener: (message: WebSocketMessage) => void): void {
    this.#messageListeners.push(listener);
    for (const message of this.#buffered.splice(0)) listener(message);
  }
  onClose(listener: () => void): void {
    if (this.#isOver) listener();
    else this.#closeListeners.push(listener);
  }
}

/** Completes the opening handshake. `key` is the client's Sec-WebSocket-Key, and `protocol` is the selected subprotocol. */
export function acceptWebSocket(socket: Duplex, head: Buffer, key: string, protocol?: string): WebSocketConnection {
  const accept = createHash('sha1')
    .update(key + HANDSHAKE_ID)
    .digest('base64');
  const lines = [
    'HTTP/1.1 101 Switching Protocols',
    'Upgrade: websocket',
    'Connection: Upgrade',
    `Sec-WebSocket-Accept: ${accept}`,
    ...(protocol === undefined ? [] : [`Sec-WebSocket-Protocol: ${protocol}`]),
  ];
  socket.write(`${lines.join('\r\n')}\r\n\r\n`);
  return new ServerWebSocket(socket, head);
}
