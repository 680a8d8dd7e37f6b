/** The Redis command type and helpers for parsing arguments. */
import { CommandError, type Database } from '../database.ts';
import type { Reply } from '../resp.ts';
import type { ServerState } from '../server-state.ts';

export interface CommandContext {
  db: Database;
  readonly server: ServerState;
  readonly nowMs: () => number;
}

export interface Command {
  /** The argument count, including the command's name. A negative value means at least that many. */
  readonly arity: number;
  /** Whether the command is sent to the append-only file and to replicas. */
  readonly isWrite?: boolean;
  /** Runs the command. Throws CommandError to send an error reply. */
  run(context: CommandContext, args: readonly string[]): Reply;
}

/** Commands by name in lower case. */
export type CommandTable = Readonly<Record<string, Command>>;

/** Defines a command that changes keys. */
export const write = (arity: number, run: Command['run']): Command => ({ arity, isWrite: true, run });
/** Defines a read-only command. */
export const read = (arity: number, run: Command['run']): Command => ({ arity, run });

/** Parses an integer argument, or throws CommandError. */
export function integer(text: string | undefined): number {
  if (text === undefined || !/^-?\d+$/.test(text) || !Number.isSafeInteger(Number(text)))
    throw new CommandError('ERR value is not an integer or out of range');
  return Number(text);
}

/** Parses a floating-point argument, or throws CommandError. */
export function float(text: string | undefined): number {
  const value = { inf: Infinity, '+inf': Infinity, '-inf': -Infinity }[(text ?? '').toLowerCase()] ?? Number(text || Number.NaN);
  if (Number.isNaN(value)) throw new CommandError('ERR value is not a valid float');
  return value;
}

/** A number as Redis prints it. */
export const formatFloat = (value: number): string => (value === Infinity ? 'inf' : value === -Infinity ? '-inf' : String(value));

export const syntaxError = (): CommandError => new CommandError('ERR syntax error');

/** Converts an inclusive Redis range, where negative indexes count from the end, to slice bounds. */
export function sliceOf(
  length: number,
  start: string | undefined,
  stop: string | undefined,
): { readonly from: number; readonly to: number } {
  const at = (text: string | undefined): number => {
    const index = integer(text);
    return index < 0 ? length + index : index;
  };
  const from = Math.max(0, at(start));
  return { from, to: Math.max(from, Math.min(length, at(stop) + 1)) };
}
