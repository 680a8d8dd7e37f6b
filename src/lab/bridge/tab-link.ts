/** The server's end of the tab's WebSocket. It routes the tab's messages to their exchanges by ID. */
import { createSendWindow, packChunk, unpackChunk, type FromTab, type HeaderPair, type SendWindow, type ToTab } from './protocol.ts';
import type { WebSocketConnection } from './websocket.ts';

/** The callbacks for one exchange. None is called after `onEnd` or `onError`. */
interface ExchangeListener {
  onHead?(status: number, headers: readonly HeaderPair[]): void;
  /** Receives part of the body, or a message of an upgraded stream. The tab gets credit to send more once the promise resolves. */
  onChunk?(payload: Uint8Array): Promise<void>;
  onResult?(value: unknown): void;
  onEnd?(): void;
  onError(message: string, isUnknownMethod?: boolean): void;
}

/** A handle on one request to the tab, for streaming more data or canceling it. */
export interface Exchange {
  /** Sends a message on an upgraded stream, waiting for flow control credit first. */
  send(payload: Uint8Array): Promise<void>;
  end(): void;
  /** Cancels the exchange after the client disconnects. Its listener gets no more calls. */
  cancel(): void;
}

/** A request before it's assigned an ID. */
export type TabRequest = ToTab extends infer Message
  ? Message extends { type: 'request' | 'connect' | 'call' }
    ? Omit<Message, 'id'>
    : never
  : never;

/** The server's connection to the attached tab. */
export interface TabLink {
  open(asked: TabRequest, listener: ExchangeListener): Exchange;
  /** Closes the connection. `code` is a WebSocket close code, and defaults to 1000, a normal closure. */
  close(reason: string, code?: number): void;
  onClose(listener: () => void): void;
}

interface OpenExchange {
  readonly listener: ExchangeListener;
  readonly window: SendWindow;
}

export function createTabLink(socket: Omit<WebSocketConnection, 'pause' | 'resume'>): TabLink {
  const exchanges = new Map<number, OpenExchange>();
  let last = 0;
  const send = (message: ToTab): Promise<void> => socket.send(JSON.stringify(message));
  const finish = (id: number): OpenExchange | undefined => {
    const found = exchanges.get(id);
    exchanges.delete(id);
    found?.window.open();
    return found;
  };
  const take = (message: FromTab): void => {
    const exchange = exchanges.get(message.id);
    if (message.type === 'head') exchange?.listener.onHead?.(message.status, message.headers);
    else if (message.type === 'credit') exchange?.window.grant(message.bytes);
    else if (message.type === 'end') finish(message.id)?.listener.onEnd?.();
    else if (message.type === 'error') finish(message.id)?.listener.onError(message.message, message.isUnknownMethod);
    else finish(message.id)?.listener.onResult?.(message.value);
  };
  const takeChunk = async (id: number, payload: Uint8Array): Promise<void> => {
    await exchanges.get(id)?.listener.onChunk?.(payload);
    if (exchanges.has(id)) await send({ type: 'credit', id, bytes: payload.length });
  };
  socket.onMessage((message) => {
    if (typeof message === 'string') return take(JSON.parse(message) as FromTab);
    const { id, payload } = unpackChunk(message);
    takeChunk(id, payload).catch((error: unknown) => finish(id)?.listener.onError(String(error)));
  });
  socket.onClose(() => {
    for (const id of [...exchanges.keys()]) finish(id)?.listener.onError('the tab was closed');
  });
  return {
    open(asked, listener) {
      const id = ++last;
      const window = createSendWindow();
      exchanges.set(id, { listener, window });
      void send({ ...asked, id });
      return {
        async send(payload) {
          await window.take(payload.length);
          await socket.send(packChunk(id, payload));
        },
        end: () => void send({ type: 'end', id }),
        cancel() {
          if (finish(id)) void send({ type: 'cancel', id });
        },
      };
    },
    close: (reason, code = 1000) => socket.close(code, reason),
    onClose: (listener) => socket.onClose(listener),
  };
}
