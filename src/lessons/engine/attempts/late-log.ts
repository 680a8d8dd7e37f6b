/**
 * Completes a stored attempt with the end of its last command. A command's output waits until its changes are saved, so that save can't
 * include the command's end. The next save does, and until then the command log is in storage whose writes a reload can't interrupt.
 */
import type { CommandLog } from '../command-log.ts';
import { isRecord, problemOf, type TextStore } from '../progress/records.ts';

const FORMAT = 1;

export interface LateLog {
  readonly key: string;
  /** The times of the first and the last save that the log completes. They differ if a save was still being written. */
  readonly fromMs: number;
  readonly untilMs: number;
  readonly log: CommandLog;
}

function isLateLog(value: unknown): value is LateLog {
  if (!isRecord(value) || value.format !== FORMAT || !isRecord(value.log) || !isRecord(value.log.coach)) return false;
  return [value.log.runs, value.log.coach.lines, value.log.coach.ran].every(Array.isArray);
}

/** Returns the attempt's late log, unless there is none or it's damaged. */
function read(store: TextStore, key: string): LateLog | undefined {
  let value: unknown;
  problemOf(() => (value = JSON.parse(store.read() || 'null')));
  return isLateLog(value) && value.key === key ? value : undefined;
}

/** Returns whether the log was stored. */
export const writeLateLog = (store: TextStore, late: LateLog): boolean =>
  problemOf(() => store.write(JSON.stringify({ format: FORMAT, ...late }))) === '';

/** Returns the log that is newer than the one in this save, if there is one. */
export function lateLogOf(store: TextStore, { key, atMs }: { readonly key: string; readonly atMs: number }): CommandLog | undefined {
  const late = read(store, key);
  return late && late.fromMs <= atMs && atMs <= late.untilMs ? late.log : undefined;
}

/** Call it when an attempt was deleted, or saved at `atMs`. If storage fails, the log stays behind, but fits no later save. */
export function dropLateLog(store: TextStore, key: string, atMs = Infinity): void {
  const late = read(store, key);
  if (late && late.untilMs < atMs) problemOf(() => store.write(''));
}
