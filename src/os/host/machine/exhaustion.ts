/** Distinguishes resource exhaustion from bugs, so that a program that hits a limit prints one line instead of a stack trace. */
import { FileError } from '../storage/files.ts';
import { ProcessLimitError, type Process } from './process.ts';
import { MemoryExhausted } from './streams.ts';

/** The error messages of V8, JavaScriptCore and SpiderMonkey. */
const STACK_OVERFLOW = /call stack size|too much recursion|too many (function )?arguments/i;
const TOO_LARGE =
  /invalid (string|array|typed array) length|allocation (failed|size overflow)|out of memory|maximum (string )?size|string longer than|length too large/i;

/**
 * Returns a libc-style message if `error` means that disk space, processes, memory or the stack ran out. Otherwise it returns undefined.
 */
export function exhaustionText(error: unknown): string | undefined {
  if (error instanceof ProcessLimitError) return `fork: ${error.message}`;
  if (error instanceof MemoryExhausted) return error.message;
  if (error instanceof FileError) return error.code === 'ENOSPC' ? `write error: No space left on device${error.note}` : undefined;
  if (!(error instanceof RangeError || (error instanceof Error && (error.name === 'InternalError' || error.message === 'Out of memory'))))
    return undefined;
  if (STACK_OVERFLOW.test(error.message)) return 'stack overflow: the input is nested too deeply or is too long';
  return TOO_LARGE.test(error.message) ? 'memory exhausted' : undefined;
}

/** If `error` is "memory exhausted", briefly declares infinite memory use, so that a container with a memory limit is OOM-killed. */
export function chargeExhaustion(process: Pick<Process, 'declareUsage'>, error: unknown): void {
  if (exhaustionText(error) !== 'memory exhausted') return;
  for (const minimumMemoryBytes of [Infinity, 0]) process.declareUsage({ cpuMillis: 0, memoryBytes: 0, minimumMemoryBytes });
}
