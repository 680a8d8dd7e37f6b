/** Fakes of the servers and streams that an API server connects to. */
import type { BodyChunk, Duplex, HeaderPairs, HttpClient, HttpRequest, HttpResponse } from '#host';
import type { ConnectTarget } from '../../../../../src/control-plane/apiserver/core.ts';

export interface ScriptedStream extends Duplex {
  /** The messages that were sent to it, followed by `end` or `cancel`. */
  readonly log: BodyChunk[];
}

/** A stream that delivers the given messages and then ends. An Error among them breaks it. */
export function scriptedStream(...messages: (BodyChunk | Error)[]): ScriptedStream {
  const log: BodyChunk[] = [];
  return {
    log,
    send: async (message) => void log.push(message),
    async receive() {
      const message = messages.shift();
      if (message instanceof Error) throw message;
      return message;
    },
    end: () => void log.push('end'),
    cancel: () => void log.push('cancel'),
  };
}

export function response(status: number, body = '', headers: HeaderPairs = [], duplex: Duplex = scriptedStream()): HttpResponse {
  return {
    status,
    headers,
    duplex,
    text: async () => body,
    async *chunks() {
      yield body;
    },
    cancel: () => duplex.cancel(),
  };
}

export interface FakeServer {
  readonly connect: (target: ConnectTarget) => HttpClient;
  readonly calls: { target: ConnectTarget; request: HttpRequest; options: unknown }[];
  openConnections: number;
}

export function fakeServer(respond: (request: HttpRequest) => HttpResponse | Promise<HttpResponse>): FakeServer {
  const server: FakeServer = {
    calls: [],
    openConnections: 0,
    connect(target) {
      server.openConnections++;
      return {
        async request(request, options) {
          server.calls.push({ target, request, options });
          return respond(request);
        },
        close: () => void server.openConnections--,
      };
    },
  };
  return server;
}
