/**
 * The WebSocket protocol between the bridge's server and the tab. An exchange is one request with its response. Control messages are JSON
 * text. Response bodies and upgraded streams are binary messages that start with the exchange's ID. Each direction of an exchange has its
 * own flow control window.
 */

/** A header as it goes over the wire; names in lower case. */
export type HeaderPair = readonly [string, string];

/** The messages from the server to the tab. */
export type ToTab =
  /** A request for the API server. `body` is the complete body, in base64 because it may be protobuf. */
  | {
      readonly type: 'request';
      readonly id: number;
      readonly method: string;
      readonly path: string;
      readonly headers: readonly HeaderPair[];
      readonly body?: string;
    }
  /** A request to upgrade to a bidirectional stream, as for `kubectl exec`. */
  | {
      readonly type: 'connect';
      readonly id: number;
      readonly method?: string;
      readonly path: string;
      readonly headers: readonly HeaderPair[];
    }
  /** A call of one of the lab's methods. */
  | { readonly type: 'call'; readonly id: number; readonly method: string; readonly args: readonly unknown[] }
  /** The server has forwarded this many bytes, so the tab may send that many more. */
  | { readonly type: 'credit'; readonly id: number; readonly bytes: number }
  /** The client sends no more on this stream. */
  | { readonly type: 'end'; readonly id: number }
  /** The client has disconnected. */
  | { readonly type: 'cancel'; readonly id: number };

/** The messages from the tab to the server. */
export type FromTab =
  | { readonly type: 'head'; readonly id: number; readonly status: number; readonly headers: readonly HeaderPair[] }
  | { readonly type: 'credit'; readonly id: number; readonly bytes: number }
  | { readonly type: 'end'; readonly id: number }
  /** The request failed, or its response was interrupted. */
  | { readonly type: 'error'; readonly id: number; readonly message: string; readonly isUnknownMethod?: true }
  /** The return value of a lab method. */
  | { readonly type: 'result'; readonly id: number; readonly value: unknown };

/** The path of the WebSocket endpoint that a tab connects to. */
export const TAB_PATH = '/lab/tab';

/**
 * The WebSocket close code for a tab that a newer tab has replaced. The old tab doesn't reconnect, or the two would keep replacing each
 * other.
 */
export const DISPLACED = 4000;

/** The limit on unacknowledged bytes in one direction of an exchange. */
const WINDOW_BYTES = 256 * 1024;

/** Credit-based flow control for one sender. */
export interface SendWindow {
  /** Waits until there is credit, then deducts `bytes`. */
  take(bytes: number): Promise<void>;
  /** Adds credit for bytes that the receiver has forwarded. */
  grant(bytes: number): void;
  /** Releases all waiting senders when the exchange ends. */
  open(): void;
}

export function createSendWindow(): SendWindow {
  let left = WINDOW_BYTES;
  let isOver = false;
  const waiting: (() => void)[] = [];
  const wake = (): void => {
    for (const go of waiting.splice(0)) go();
  };
  return {
    async take(bytes) {
      while (left <= 0 && !isOver) await new Promise<void>((go) => waiting.push(go));
      left -= bytes;
    },
    grant(bytes) {
      left += bytes;
      wake();
    },
    open() {
      isOver = true;
      wake();
    },
  };
}

/** Builds a binary message: the request's ID in four bytes, then the payload. */
export function packChunk(id: number, payload: Uint8Array): Uint8Array<ArrayBuffer> {
  const message = new Uint8Array(payload.length + 4);
  new DataView(message.buffer).setUint32(0, id);
  message.set(payload, 4);
  return message;
}

/** Splits a binary message into ID and payload. Throws a RangeError if it's too short. */
export function unpackChunk(message: Uint8Array): { readonly id: number; readonly payload: Uint8Array } {
  return { id: new DataView(message.buffer, message.byteOffset, message.byteLength).getUint32(0), payload: message.subarray(4) };
}
