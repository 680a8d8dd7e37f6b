/** What the HTTP and RPC clients share: one connection that's dialed again if it breaks, and a stream with a deadline for each call. */
import type { Clock, Stop } from '../machine/clock.ts';
import { createMultiplexer, type Multiplexer, type WireStream } from './multiplex.ts';
import { NetworkError, type Connection, type Peer } from './network.ts';

/** Sends a call's request on its stream, and resolves with the response. */
type Exchange<T> = (stream: WireStream, peer: Peer) => Promise<T>;

/** One call. Its deadline ends with the response, but its signal can cancel the stream for as long as that's open. */
class Call<T> {
  #stream: WireStream | undefined;
  #isSettled = false;
  #stopTimer: Stop | undefined;

  constructor(
    private readonly signal: AbortSignal | undefined,
    private readonly resolve: (response: T) => void,
    private readonly reject: (error: unknown) => void,
  ) {
    signal?.addEventListener('abort', this.#onAbort, { once: true });
  }

  setDeadline(clock: Clock, timeoutMs: number): void {
    this.#stopTimer = clock.after(timeoutMs, () =>
      this.#cancel(new NetworkError('ETIMEDOUT', 'context deadline exceeded', 'request-deadline')),
    );
  }

  start(multiplexer: Multiplexer, exchange: Exchange<T>): void {
    if (this.#isSettled) return;
    this.#stream = multiplexer.open();
    if (this.signal) this.#stream.onOver(() => this.#ignoreSignal());
    exchange(this.#stream, multiplexer.peer).then((response) => {
      this.#settle();
      this.resolve(response);
    }, this.fail);
  }

  readonly fail = (error: unknown): void => {
    this.#ignoreSignal();
    this.#settle();
    this.reject(error);
  };

  readonly #onAbort = (): void => {
    if (this.#isSettled) this.#stream?.cancel('cancelled');
    else this.#cancel(canceled());
  };

  #cancel(error: NetworkError): void {
    if (this.#isSettled) return;
    this.fail(error);
    this.#stream?.cancel(error.message);
  }

  #settle(): void {
    this.#isSettled = true;
    this.#stopTimer?.();
  }

  #ignoreSignal(): void {
    this.signal?.removeEventListener('abort', this.#onAbort);
  }
}

const canceled = (): NetworkError => new NetworkError('ECANCELED', 'context canceled');

export class StreamClient {
  isConnected = false;
  #kept: Promise<Multiplexer> | undefined;

  /** `dial` gets the timeout of the call that needs the connection. */
  constructor(
    private readonly clock: Clock,
    private readonly dial: (timeoutMs: number) => Promise<Connection>,
  ) {}

  /** Rejects with ETIMEDOUT at the deadline, and with ECANCELED when the signal aborts. `exchange` must not throw synchronously. */
  call<T>(timeoutMs: number, signal: AbortSignal | undefined, exchange: Exchange<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(canceled());
      const call = new Call(signal, resolve, reject);
      if (timeoutMs !== Infinity) call.setDeadline(this.clock, timeoutMs);
      this.connect(timeoutMs).then((multiplexer) => call.start(multiplexer, exchange), call.fail);
    });
  }

  connect(timeoutMs = Infinity): Promise<Multiplexer> {
    if (this.#kept) return this.#kept;
    const forget = (): void => {
      if (this.#kept !== dialled) return;
      this.isConnected = false;
      this.#kept = undefined;
    };
    const dialled = this.dial(timeoutMs).then((connection) => {
      this.isConnected = true;
      connection.onEnd(forget);
      return createMultiplexer(connection, (stream) => stream.cancel('a client serves nothing'));
    });
    this.#kept = dialled;
    dialled.catch(forget);
    return dialled;
  }

  close(): void {
    const closing = this.#kept;
    this.#kept = undefined;
    this.isConnected = false;
    closing?.then(
      (multiplexer) => multiplexer.close(),
      () => undefined,
    );
  }
}
