/** The types and helpers that etcdctl's commands share. */
import type { EtcdClient } from '#etcd/client';
import type { Process } from '#host';
import type { Availability, Release } from '#releases';
import type { Flags } from '#stdlib';
import type { FlagSpec } from './flags.ts';
import type { Printer } from './printers/printer.ts';

/** Exit codes of etcdctl (pkg/cobrautl). */
export const EXIT = Object.freeze({
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  io: 6,
  badArgs: 128,
} as const);

/** Ends etcdctl with `Error: text` and an exit code. */
export class CommandError extends Error {
  constructor(
    message: string,
    readonly exitCode: number = EXIT.error,
  ) {
    super(message);
  }
}

/** A request to etcd has failed, and not the command's own input. */
export class RequestError extends CommandError {}

/** An error whose message is a complete log line, so it's printed without a prefix. */
export class LoggedError extends CommandError {}

/** Runs a child program, as in `watch -- echo` or `lock -- sleep 5`, and returns its exit code. */
export type RunCommand = (args: readonly string[], env: Readonly<Record<string, string>>) => Promise<number>;

export interface Context {
  readonly process: Process;
  readonly release: Release;
  readonly flags: Flags;
  readonly args: readonly string[];
  readonly printer: Printer;
  /** The values of --endpoints, before a default scheme or port is added. */
  readonly endpoints: readonly string[];
  /** Returns a client for one endpoint, or for all by default. It's created on first use and closed when the command ends. */
  client(endpoint?: string): EtcdClient;
  /** The value of --command-timeout. */
  readonly timeoutMs: number;
  /** Writes a line to standard output. */
  print(line: string): Promise<void>;
  /** Aborts on SIGINT (Ctrl+C), SIGTERM or SIGHUP. */
  readonly interrupted: AbortSignal;
  readonly run: RunCommand;
}

export interface Command extends Availability {
  /** The command's name as it's typed, such as `get` or `member add`. */
  readonly name: string;
  /** The text after the name in the usage line. */
  readonly usage: string;
  readonly summary: string;
  readonly flags?: readonly FlagSpec[];
  /** Returns the exit code, or nothing for 0. There's no overall deadline, so each command passes `timeoutMs` to its calls. */
  run(context: Context): Promise<number | void>;
}

/** Normalizes a hexadecimal ID to the server's form: lowercase, without leading zeros. Throws CommandError. */
export function idOf(text: string, what: string, code: number = EXIT.badArgs): string {
  if (!/^[0-9a-fA-F]{1,16}$/.test(text))
    throw new CommandError(
      `bad ${what} (strconv.Parse${what.startsWith('lease') ? 'Int' : 'Uint'}: parsing "${text}": invalid syntax), expecting ID in Hex`,
      code,
    );
  return text.toLowerCase().replace(/^0+(?=.)/, '');
}

/** Pads a lease ID to 16 digits for display. */
export const id16 = (id: string): string => id.padStart(16, '0');

/** Returns the first key after all keys with `prefix` (clientv3.GetPrefixRangeEnd). An empty prefix gives `\0`, which means no end. */
export function prefixEnd(prefix: string): string {
  for (let at = prefix.length - 1; at >= 0; at--) {
    const code = prefix.charCodeAt(at);
    if (code < 0xffff) return prefix.slice(0, at) + String.fromCharCode(code + 1);
  }
  return '\0';
}
