/**
 * The WebSocket channel protocols (apiserver util/wsstream, kubelet remotecommand). The kubelet uses the newest one. Messages are
 * translated for older clients, which may expect base64, or a plain error message instead of a Status.
 */
import type { BodyChunk, Duplex } from '#host';
import { decodeBase64, encodeBase64 } from '#stdlib';

const ERROR_CHANNEL = 3;

interface Form {
  readonly isBase64: boolean;
  /** Whether the error channel carries a final Status. Before v4, it only carried failures, as plain text. */
  readonly hasStatus: boolean;
}

const forms: Readonly<Record<string, Form>> = {
  'v5.channel.k8s.io': { isBase64: false, hasStatus: true },
  'v4.channel.k8s.io': { isBase64: false, hasStatus: true },
  'v4.base64.channel.k8s.io': { isBase64: true, hasStatus: true },
  'channel.k8s.io': { isBase64: false, hasStatus: false },
  'base64.channel.k8s.io': { isBase64: true, hasStatus: false },
};
const unnamed: Form = { isBase64: false, hasStatus: false };

/** Returns the first supported protocol, '' if the client offers none, or undefined if none is supported. */
export function chooseProtocol(offered: readonly string[]): string | undefined {
  return offered.length === 0 ? '' : offered.find((name) => forms[name]);
}

const bytesOf = (chunk: BodyChunk): Uint8Array => (typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk);

/** Decodes a message of the base64 protocols: a digit for the channel, followed by the payload in base64. */
function fromText(message: BodyChunk): Uint8Array {
  const text = typeof message === 'string' ? message : new TextDecoder().decode(message);
  return Uint8Array.from([Number(text[0] ?? 0), ...decodeBase64(text.slice(1))]);
}

/** Converts the final Status to plain text for older clients. Returns undefined on success. */
function plainErrorOf(message: Uint8Array): Uint8Array | undefined {
  const status = JSON.parse(new TextDecoder().decode(message.subarray(1))) as { status?: string; message?: string };
  if (status.status === 'Success') return undefined;
  return Uint8Array.from([ERROR_CHANNEL, ...new TextEncoder().encode(status.message ?? '')]);
}

/** Builds the error channel message for an exec that failed in the API server. */
export function internalErrorMessage(text: string): Uint8Array {
  const status = {
    metadata: {},
    status: 'Failure',
    message: `Internal error occurred: ${text}`,
    reason: 'InternalError',
    details: { causes: [{ message: text }] },
    code: 500,
  };
  return Uint8Array.from([ERROR_CHANNEL, ...new TextEncoder().encode(JSON.stringify(status))]);
}

/** Whether the protocol is v5, for which the API server translates the stream and reports kubelet failures as its own internal errors. */
export const isTranslated = (protocol: string): boolean => protocol === 'v5.channel.k8s.io';

function translated(client: Duplex): Duplex {
  return {
    ...client,
    async send(message) {
      const bytes = bytesOf(message);
      const status =
        bytes[0] === ERROR_CHANNEL
          ? (JSON.parse(new TextDecoder().decode(bytes.subarray(1))) as { reason?: string; message?: string })
          : undefined;
      await client.send(status?.reason === 'InternalError' ? internalErrorMessage(status.message ?? '') : message);
    },
  };
}

/** Wraps a client's stream so that it appears to use the newest protocol. */
export function adaptProtocol(protocol: string, client: Duplex, isForward: boolean): Duplex {
  const { isBase64, hasStatus } = forms[protocol] ?? unnamed;
  if (isTranslated(protocol) && !isForward) return translated(client);
  if (!isBase64 && (hasStatus || isForward)) return client;
  return {
    async send(message) {
      const errorText =
        !hasStatus && !isForward && bytesOf(message)[0] === ERROR_CHANNEL ? plainErrorOf(bytesOf(message)) : bytesOf(message);
      if (errorText) await client.send(isBase64 ? `${errorText[0] ?? 0}${encodeBase64(errorText.subarray(1))}` : errorText);
    },
    async receive() {
      const message = await client.receive();
      return message !== undefined && isBase64 ? fromText(message) : message;
    },
    end: () => client.end(),
    cancel: () => client.cancel(),
  };
}

const BASE64_READER = 'base64.binary.k8s.io';

/** Like `chooseProtocol`, but for a read-only stream without channels, such as a log. */
export function chooseReaderProtocol(offered: readonly string[]): string | undefined {
  return offered.length === 0 ? '' : offered.find((name) => name === 'binary.k8s.io' || name === BASE64_READER);
}

/** Encodes a chunk for a read-only WebSocket protocol. */
export const encodeForReader = (protocol: string, chunk: BodyChunk): BodyChunk =>
  protocol === BASE64_READER ? encodeBase64(bytesOf(chunk)) : bytesOf(chunk);
