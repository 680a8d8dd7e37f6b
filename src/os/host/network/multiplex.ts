/**
 * Multiplexes streams over one connection. Each has its own flow control, so a slow reader of a watch or log neither blocks the others nor
 * grows the sender's memory. One frame can both open and end a stream, so a simple request and its response take one frame each.
 */
import { IntegerMap } from '../machine/integer-map.ts';
import { NetworkError, type Connection, type Message, type Peer } from './network.ts';

export type StreamMessage = Message;

/** One stream; both directions are independent. */
export interface WireStream {
  /** Resolves when the receiver has room for more; rejects with NetworkError when the stream has ended. `isLast` ends our direction. */
  send(message: StreamMessage, isLast?: boolean): Promise<void>;
  /** Ends our direction. */
  end(): void;
  /** The next message, undefined at the end of the other direction. */
  receive(): Promise<StreamMessage | undefined>;
  /** Stops reading. The peer's later sends are rejected. */
  cancelReceive(): void;
  /** Ends both directions at once. */
  cancel(reason: string): void;
  /** Calls `listener` once if the peer cancels the stream, or if the connection ends while the stream is still open. */
  onCancel(listener: (reason: NetworkError) => void): void;
  /** Called once when the stream is over, however it ended. */
  onOver(listener: () => void): void;
}

export interface Multiplexer {
  readonly peer: Peer;
  /** Opens a stream. The peer learns of it with the first frame. */
  open(): WireStream;
  close(): void;
}

/** The number of unacknowledged messages at which a stream's sender has to wait. */
const STREAM_CREDIT_MESSAGES = 64;

const SENT = Promise.resolve();

type Frame = {
  readonly stream: number;
  readonly seq: number;
  open?: true;
  readonly data?: Message;
  end?: true;
  readonly stop?: true;
  readonly cancel?: string;
  readonly credit?: number;
};

interface Waiting<T> {
  readonly resolve: (value: T) => void;
  readonly reject: (reason: NetworkError) => void;
}

class Stream implements WireStream {
  private sendCredit = STREAM_CREDIT_MESSAGES;
  private sendSeq = 0;
  private sendEnded = false;
  private receiveSeq = 0;
  private receiveEnded = false;
  /** The received messages that haven't been read yet. Flow control limits them to `STREAM_CREDIT_MESSAGES`. */
  private readonly unread: Message[] = [];
  private takenSinceCredit = 0;
  private failure: NetworkError | undefined;
  private waitingReceive: Waiting<Message | undefined> | undefined;
  private readonly waitingSends: (Waiting<void> & { readonly message: Message; readonly isLast: boolean })[] = [];
  private cancelListeners: ((reason: NetworkError) => void)[] = [];
  private readonly overListeners: (() => void)[] = [];

  constructor(
    private readonly id: number,
    private readonly isOurs: boolean,
    private readonly streams: IntegerMap<Stream>,
    private readonly transmit: (frame: Frame) => void,
  ) {
    streams.set(id, this);
  }

  send(message: Message, isLast = false): Promise<void> {
    if (this.failure) return Promise.reject(this.failure);
    if (this.sendEnded) return Promise.reject(new NetworkError('EPIPE', 'broken pipe'));
    if (this.sendCredit === 0) return new Promise((resolve, reject) => this.waitingSends.push({ message, isLast, resolve, reject }));
    this.sendCredit--;
    this.put({ stream: this.id, seq: this.sendSeq++, data: message }, isLast);
    return SENT;
  }

  end(): void {
    if (!this.sendEnded) this.put({ stream: this.id, seq: this.sendSeq++ }, true);
  }

  private put(frame: Frame, isLast: boolean): void {
    if (this.isOurs && frame.seq === 0) frame.open = true;
    if (isLast) frame.end = this.sendEnded = true;
    this.transmit(frame);
    if (isLast) this.maybeForget();
  }

  receive(): Promise<Message | undefined> {
    if (this.unread.length > 0) {
      this.countTaken();
      return Promise.resolve(this.unread.shift());
    }
    if (this.failure) return Promise.reject(this.failure);
    if (this.receiveEnded) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => (this.waitingReceive = { resolve, reject }));
  }

  private countTaken(): void {
    if (++this.takenSinceCredit < STREAM_CREDIT_MESSAGES / 2 || this.receiveEnded) return;
    this.transmit({ stream: this.id, seq: -1, credit: this.takenSinceCredit });
    this.takenSinceCredit = 0;
  }

  cancelReceive(): void {
    if (this.receiveEnded) return;
    this.receiveEnded = true;
    this.unread.length = 0;
    this.transmit({ stream: this.id, seq: -1, stop: true });
    this.maybeForget();
  }

  cancel(reason: string): void {
    if (this.isOver) return;
    this.transmit({ stream: this.id, seq: -1, cancel: reason });
    this.cancelListeners = [];
    this.fail(new NetworkError('ECANCELED', reason));
  }

  onCancel(listener: (reason: NetworkError) => void): void {
    if (this.failure) listener(this.failure);
    else this.cancelListeners.push(listener);
  }

  onOver(listener: () => void): void {
    if (this.isOver) listener();
    else this.overListeners.push(listener);
  }

  private get isOver(): boolean {
    return this.sendEnded && this.receiveEnded;
  }

  private maybeForget(): void {
    if (this.isOver && this.streams.delete(this.id)) for (const listener of this.overListeners) listener();
  }

  private refuseSends(reason: NetworkError): void {
    this.sendEnded = true;
    for (const waiting of this.waitingSends.splice(0)) waiting.reject(reason);
    for (const listener of this.cancelListeners.splice(0)) listener(reason);
    this.maybeForget();
  }

  fail(reason: NetworkError): void {
    if (this.isOver) return;
    this.failure = reason;
    this.receiveEnded = true;
    this.waitingReceive?.reject(reason);
    this.waitingReceive = undefined;
    this.refuseSends(reason);
  }

  private takeCredit(credit: number): void {
    this.sendCredit += credit;
    for (const { message, isLast, resolve } of this.waitingSends.splice(0, this.sendCredit)) {
      this.sendCredit--;
      this.put({ stream: this.id, seq: this.sendSeq++, data: message }, isLast);
      resolve();
    }
  }

  /** Handles a frame from the peer. */
  take(frame: Frame): void {
    if (frame.credit !== undefined) return this.takeCredit(frame.credit);
    if (frame.cancel !== undefined) return this.fail(new NetworkError('ECANCELED', frame.cancel));
    if (frame.stop) return this.refuseSends(new NetworkError('EPIPE', 'broken pipe'));
    if (frame.seq !== this.receiveSeq)
      return this.fail(new NetworkError('ECONNRESET', `stream ${this.id}: frame ${frame.seq} instead of ${this.receiveSeq}`));
    this.receiveSeq++;
    const data = this.receiveEnded ? undefined : frame.data;
    const waiting = this.waitingReceive;
    this.waitingReceive = undefined;
    if (frame.end) this.receiveEnded = true;
    if (waiting) {
      this.countTaken();
      waiting.resolve(data);
    } else if (data !== undefined) this.unread.push(data);
    if (frame.end) this.maybeForget();
  }
}

/**
 * Multiplexes streams over a connection. `accept` receives the streams that the peer opens, and the dialing side uses odd stream IDs. If
 * the peer sends raw text or bytes instead of frames, `onBytes` takes over the connection, starting with that message.
 */
export function createMultiplexer(
  connection: Connection,
  accept: (stream: WireStream) => void,
  onBytes?: (first: string | Uint8Array) => void,
): Multiplexer {
  const streams = new IntegerMap<Stream>();
  let nextStream = 1;
  // `post` is safe here, because streams have their own flow control and all fail when the connection ends.
  const transmit = connection.post;
  connection.consume((message) => {
    if (onBytes && (typeof message === 'string' || message instanceof Uint8Array)) {
      connection.consume(undefined);
      return onBytes(message);
    }
    const frame = message as Frame;
    const known = streams.get(frame.stream);
    if (known || !frame.open) return known?.take(frame);
    const opened = new Stream(frame.stream, false, streams, transmit);
    opened.take(frame);
    accept(opened);
  });
  let endedBy: (() => NetworkError) | undefined;
  connection.onEnd((reason) => {
    endedBy = () => reason ?? new NetworkError('ECONNRESET', 'EOF', 'eof');
    for (const stream of streams.values()) stream.fail(endedBy());
  });
  return {
    peer: connection.peer,
    open() {
      const stream = new Stream(nextStream, true, streams, transmit);
      nextStream += 2;
      if (endedBy) stream.fail(endedBy());
      return stream;
    },
    close: () => connection.close(),
  };
}
