/** An encoder and a streaming parser for Redis's RESP2 protocol. Values are UTF-8 text here, not arbitrary bytes. */
import { concatBytes } from '#stdlib';

/** A RESP simple string, such as `+OK`. */
export interface SimpleReply {
  readonly simple: string;
}
/** A RESP error, such as `-ERR unknown command`. */
export interface ErrorReply {
  readonly error: string;
}
/** A bulk string, an integer, nil, a simple string, an error or an array. */
export type Reply = string | number | null | SimpleReply | ErrorReply | readonly Reply[];

/** The `+OK` reply of most write commands. */
export const OK: SimpleReply = Object.freeze({ simple: 'OK' });

export const isError = (reply: Reply): reply is ErrorReply =>
  typeof reply === 'object' && reply !== null && !Array.isArray(reply) && 'error' in reply;

const encoder = (): TextEncoder => new TextEncoder();

export function encodeReply(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${encoder().encode(reply).length}\r\n${reply}\r\n`;
  if (Array.isArray(reply)) return `*${reply.length}\r\n${(reply as readonly Reply[]).map(encodeReply).join('')}`;
  return isError(reply) ? `-${reply.error}\r\n` : `+${(reply as SimpleReply).simple}\r\n`;
}

export function encodeCommand(words: readonly string[]): string {
  return encodeReply(words);
}

/** Thrown for invalid RESP. The message is sent to the client. */
export class ProtocolError extends Error {}

const CR = 13;
const LF = 10;

/** Splits an inline command, such as `SET name "two words"` typed into nc, into its arguments. */
export function parseInlineCommand(line: string): string[] {
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, bare]) =>
      double?.replace(/\\(.)/g, (_whole, character: string) => (character === 'n' ? '\n' : character)) ?? single ?? bare!,
  );
}

/** Buffers incoming chunks, and parses complete values. */
export interface RespReader {
  push(chunk: string | Uint8Array): void;
  /** Returns the next value, or undefined if it's incomplete. Throws ProtocolError. */
  next(): Reply | undefined;
}

/** Creates a RESP parser. With `inline`, a line that isn't RESP is parsed as an inline command. */
export function respReader(options: { readonly inline: boolean }): RespReader {
  let buffer = new Uint8Array(0);
  const decoder = new TextDecoder();
  const lineAt = (from: number): { text: string; next: number } | undefined => {
    const end = buffer.indexOf(LF, from);
    if (end < 0) return undefined;
    return { text: decoder.decode(buffer.subarray(from, buffer[end - 1] === CR ? end - 1 : end)), next: end + 1 };
  };
  const read = (from: number): { value: Reply; next: number } | undefined => {
    const line = lineAt(from);
    if (!line) return undefined;
    const [mark, rest] = [line.text[0], line.text.slice(1)];
    if (mark === '+') return { value: { simple: rest }, next: line.next };
    if (mark === '-') return { value: { error: rest }, next: line.next };
    if (mark === ':') return { value: Number(rest), next: line.next };
    if (mark === '$' || mark === '*') {
      const count = Number(rest);
      if (!Number.isInteger(count)) throw new ProtocolError(`Protocol error: invalid ${mark === '$' ? 'bulk' : 'multibulk'} length`);
      if (count < 0) return { value: null, next: line.next };
      if (mark === '$') {
        const end = line.next + count;
        return buffer.length < end + 2 ? undefined : { value: decoder.decode(buffer.subarray(line.next, end)), next: end + 2 };
      }
      const values: Reply[] = [];
      let next = line.next;
      while (values.length < count) {
        const one = read(next);
        if (!one) return undefined;
        values.push(one.value);
        next = one.next;
      }
      return { value: values, next };
    }
    if (!options.inline) throw new ProtocolError(`Protocol error, got "${mark ?? ''}" as reply type byte`);
    return { value: parseInlineCommand(line.text), next: line.next };
  };
  return {
    push(chunk) {
      const bytes = typeof chunk === 'string' ? encoder().encode(chunk) : chunk;
      buffer = concatBytes([buffer, bytes]);
    },
    next() {
      if (buffer.length === 0) return undefined;
      const found = read(0);
      if (!found) return undefined;
      buffer = buffer.slice(found.next);
      return found.value;
    },
  };
}
