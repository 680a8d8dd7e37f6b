/**
 * The page's half of the bridge. It connects to the server that served the page, forwards real clients' requests through the workstation to
 * the control plane endpoint, and streams the responses back.
 */
import type { Lab } from '#lab';
import { concatBytes, decodeBase64, errorMessage } from '#stdlib';
import { callLab, UnknownMethodError } from './lab-calls.ts';
import {
  createSendWindow,
  DISPLACED,
  packChunk,
  TAB_PATH,
  unpackChunk,
  type FromTab,
  type HeaderPair,
  type SendWindow,
  type ToTab,
} from './protocol.ts';

/** The connection status. `detail` is a message for the user. */
export interface BridgeState {
  readonly state: 'connecting' | 'attached' | 'detached';
  readonly detail: string;
}

/** A handle on this tab's connection to the bridge server. */
export interface Bridge {
  /** Disconnects from the server. Clients then get 503. */
  detach(): void;
}

/** How long to wait before trying again after the server went away. */
const RETRY_MS = 2_000;
/** The largest message to forward. The lab sends a whole file at once, but clients stall on messages much larger than real servers send. */
const CHUNK_BYTES = 32 * 1024;
/** Matches exec, attach and port-forward requests, in whose streams the first byte of each message is a channel number. */
const CHANNEL_PATH = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)(\?|$)/;

interface OpenExchange {
  readonly aborter: AbortController;
  readonly window: SendWindow;
  /** Forwards a message from the client to the API server, on an upgraded stream. */
  send?(payload: Uint8Array): Promise<void>;
  end?(): void;
}

const pairsOf = (headers: Headers): HeaderPair[] => [...headers.entries()];

/** Serves one connection to the bridge's server. */
export class Attachment {
  readonly #lab: Lab;
  readonly #transmit: (message: string | Uint8Array<ArrayBuffer>) => void;
  readonly #exchanges = new Map<number, OpenExchange>();

  constructor(lab: Lab, transmit: (message: string | Uint8Array<ArrayBuffer>) => void) {
    this.#lab = lab;
    this.#transmit = transmit;
  }

  close(): void {
    for (const { aborter, window } of this.#exchanges.values()) {
      window.open();
      aborter.abort();
    }
  }

  #send(message: FromTab): void {
    this.#transmit(JSON.stringify(message));
  }

  async #sendChunk(id: number, payload: Uint8Array, window: SendWindow): Promise<void> {
    await window.take(payload.length);
    this.#transmit(packChunk(id, payload));
  }

  /** Splits a large payload into several messages. Each repeats the payload's first `prefixBytes`, which hold the channel number. */
  async #sendInChunks(id: number, payload: Uint8Array, window: SendWindow, prefixBytes = 0): Promise<void> {
    if (payload.length <= CHUNK_BYTES) return this.#sendChunk(id, payload, window);
    for (let at = prefixBytes; at < payload.length; at += CHUNK_BYTES)
      await this.#sendChunk(id, concatBytes([payload.subarray(0, prefixBytes), payload.subarray(at, at + CHUNK_BYTES)]), window);
  }

  receive(data: string | ArrayBuffer | Uint8Array): void {
    if (typeof data !== 'string') {
      const { id, payload } = unpackChunk(new Uint8Array(data));
      const exchange = this.#exchanges.get(id);
      exchange?.send?.(payload).then(
        () => this.#send({ type: 'credit', id, bytes: payload.length }),
        () => this.#exchanges.get(id)?.aborter.abort(),
      );
      return;
    }
    const message = JSON.parse(data) as ToTab;
    const exchange = this.#exchanges.get(message.id);
    if (message.type === 'credit') exchange?.window.grant(message.bytes);
    else if (message.type === 'end') exchange?.end?.();
    else if (message.type === 'cancel') {
      exchange?.window.open();
      exchange?.aborter.abort();
    } else this.#begin(message);
  }

  #begin(message: Extract<ToTab, { type: 'request' | 'connect' | 'call' }>): void {
    const { id } = message;
    const exchange: OpenExchange = { aborter: new AbortController(), window: createSendWindow() };
    this.#exchanges.set(id, exchange);
    const work =
      message.type === 'request'
        ? this.#request(message, exchange)
        : message.type === 'connect'
          ? this.#connect(message, exchange)
          : callLab(this.#lab, message.method, message.args).then((value) => this.#send({ type: 'result', id, value: value ?? null }));
    work
      .catch((error: unknown) =>
        this.#send({
          type: 'error',
          id,
          message: errorMessage(error),
          ...(error instanceof UnknownMethodError && { isUnknownMethod: true }),
        }),
      )
      .finally(() => this.#exchanges.delete(id));
  }

  async #request(message: Extract<ToTab, { type: 'request' }>, { aborter, window }: OpenExchange): Promise<void> {
    const { id, method, path, body } = message;
    const headers = message.headers.map(([name, value]): [string, string] => [name === 'user-agent' ? 'x-user-agent' : name, value]);
    const response = await this.#lab.fetch(path, {
      method,
      headers,
      signal: aborter.signal,
      ...(body !== undefined && { body: decodeBase64(body) }),
    });
    this.#send({ type: 'head', id, status: response.status, headers: pairsOf(response.headers) });
    const reader = response.body?.getReader();
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) await this.#sendInChunks(id, part.value, window);
    this.#send({ type: 'end', id });
  }

  async #connect({ id, method, path, headers }: Extract<ToTab, { type: 'connect' }>, exchange: OpenExchange): Promise<void> {
    const encoder = new TextEncoder();
    const connection = await this.#lab.connect(path, {
      method,
      headers,
      signal: exchange.aborter.signal,
      onHead: (status, answered) => this.#send({ type: 'head', id, status, headers: answered }),
      onMessage: (message) => {
        const payload = typeof message === 'string' ? encoder.encode(message) : message;
        return CHANNEL_PATH.test(path)
          ? this.#sendInChunks(id, payload, exchange.window, 1)
          : this.#sendChunk(id, payload, exchange.window);
      },
    });
    exchange.send = (payload) => connection.send(payload);
    exchange.end = () => connection.end();
    await connection.closed;
    this.#send({ type: 'end', id });
  }
}

/**
 * Attaches this page to the bridge at the HTTP URL `server`, and reconnects until it's detached or another tab takes over. Calls `onState`
 * on every change.
 */
export function attachBridge(lab: Lab, onState: (state: BridgeState) => void, server: string = location.origin): Bridge {
  let isWanted = true;
  let socket: WebSocket | undefined;
  const attach = (): void => {
    if (!isWanted) return;
    onState({ state: 'connecting', detail: `Attaching to ${server} …` });
    const opened = new WebSocket(new URL(TAB_PATH, server.replace(/^http/, 'ws')));
    socket = opened;
    opened.binaryType = 'arraybuffer';
    const attachment = new Attachment(lab, (message) => opened.readyState === WebSocket.OPEN && opened.send(message));
    opened.addEventListener('message', ({ data }: MessageEvent<string | ArrayBuffer>) => attachment.receive(data));
    opened.addEventListener('open', () => onState({ state: 'attached', detail: `kubectl --server ${server} works on this cluster.` }));
    opened.addEventListener('close', ({ reason, code }) => {
      attachment.close();
      onState({ state: 'detached', detail: reason || 'This page’s server has no bridge, or it has stopped.' });
      if (code !== DISPLACED) setTimeout(attach, RETRY_MS);
    });
  };
  attach();
  return {
    detach() {
      isWanted = false;
      socket?.close(1000, 'detached');
    },
  };
}
