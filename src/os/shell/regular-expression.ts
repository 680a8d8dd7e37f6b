/** Regular expressions for the shell's programs: loads the engine, and reports a bad pattern as the program would. */
import { errorMessage, loadRegexps, PatternError, type Pattern, type PatternOptions, type Regexps } from '#stdlib';
import { UsageError, type Tool } from './applet.ts';
import { isUtf8Locale } from './locale.ts';

/** Loads the engine. BusyBox's applets get the backslash escapes of musl, Alpine's C library. Throws UsageError if loading fails. */
export async function regexpsFor(process: Tool): Promise<Regexps> {
  const regexps = await process.load(loadRegexps).catch((error: unknown) => {
    throw new UsageError(`Input/output error (${errorMessage(error)})`, 126);
  });
  const system = { isMusl: process.isBusybox ?? false, isUtf8: isUtf8Locale(process) };
  return { compile: (source, options) => regexps.compile(source, { ...options, ...system }) };
}

/** How a program reports a bad pattern. */
export interface PatternReport {
  /** What GNU's program prints before the reason. */
  readonly prefix?: string;
  readonly exitCode: number;
}

/** Compiles a pattern. Throws UsageError with the program's own message. */
export function compileOrRefuse(
  { isBusybox }: Tool,
  regexps: Regexps,
  source: string | readonly string[],
  options: PatternOptions,
  { prefix = '', exitCode }: PatternReport,
): Pattern {
  try {
    return regexps.compile(source, options);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    throw new UsageError(`${isBusybox ? `bad regex '${String(source)}': ` : prefix}${error.message}`, exitCode);
  }
}
