/** Shared code for the generic programs: getopt-style options, opening operands, and error messages in the style of coreutils. */
import { BrokenPipeError, chargeExhaustion, exhaustionText, FileError, type ByteReader, type Process, type Program } from '#host';
import { withDashes } from '#stdlib';
import { busyboxUsage } from './busybox.ts';
import type { DeclaredProcess } from './declaration.ts';
import { openForReading } from './io.ts';
import { failureText } from './messages.ts';
import { HelpRequest, MisuseError, readOptions, UsageError, type GivenOptions, type OptionSpec } from './options.ts';
import { createPace, pacedReader } from './pace.ts';
import { resolvePath } from './paths.ts';
import { bufferStdin } from './stdin-file.ts';

export { MisuseError, readOptions, UsageError, type GivenOptions };

/** A generic program's process. When it runs as a BusyBox applet, its messages and exit codes differ. */
export interface Tool extends DeclaredProcess {
  readonly isBusybox?: boolean;
  /**
   * Whether this applet runs in the generic image that replaces an image that the lab doesn't know. The real image may have GNU's tools, so
   * their options are accepted too.
   */
  readonly mayBeGnu?: boolean;
}

/** Formats a usage error for standard error. */
function usageMessage({ name, isBusybox }: Tool, error: UsageError, hint = `Try '${name} --help' for more information.`): string {
  const message = error.message === '' ? '' : `${name}: ${error.message}\n`;
  if (!(error instanceof MisuseError)) return message;
  return isBusybox ? message + busyboxUsage(name) : `${message}${hint}\n`;
}

type Run = (process: Tool, options: GivenOptions) => Promise<number>;

function tryOptions(argv: readonly string[], spec: OptionSpec): GivenOptions | undefined {
  try {
    return readOptions(argv, spec);
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Parses the options and runs the program. After a usage error, it tries again with GNU's options if `mayBeGnu` is set. */
async function parseAndRun(process: Tool, spec: OptionSpec, run: Run): Promise<number> {
  const { argv, isBusybox, mayBeGnu } = process;
  let options: GivenOptions | undefined;
  try {
    options = readOptions(argv, (isBusybox && spec.busybox) || spec);
    return await run(process, options);
  } catch (error) {
    if (!(error instanceof UsageError) || (options && !error.isGnuOnly)) throw error;
    options = mayBeGnu ? tryOptions(argv, spec) : undefined;
    if (!options) throw error;
    return run({ ...process, isBusybox: false }, options);
  }
}

const loadUsage = () => import('./man/usage.ts');

/** Describes an error. A file error names the file as the user typed it, if it was an argument. */
function describeFailure({ argv, cwd }: Process, error: unknown): string {
  if (!(error instanceof FileError)) return failureText(error);
  return `${argv.find((word) => resolvePath(cwd, word) === error.path) ?? error.path}: ${failureText(error)}`;
}

/** Wraps a program to parse its options and print its usage and file errors. Reading is paced, so endless input takes simulated time. */
export function applet(spec: OptionSpec, run: Run, usageExitCode = 1): Program {
  const start: Run = async (process, options) => {
    const stdin = pacedReader(process.stdin, createPace(process));
    for (const name of spec.ignored ?? '')
      if (options.has(name)) await process.stderr.write(`${process.name}: warning: the lab ignores the option ${withDashes(name)}\n`);
    // Buffer standard input now if an option's value names it, as in `-f /dev/stdin`, because programs read such files synchronously.
    const values = options.sequence.flatMap(({ name, value }) => (name === undefined ? [] : [value]));
    return run(await bufferStdin({ ...process, stdin }, values), options);
  };
  const program: Program = async (process: Tool) => {
    const codeOf = (code: number): number => (code !== 1 ? code : process.isBusybox ? (spec.busyboxExitCode ?? 1) : usageExitCode);
    try {
      return await parseAndRun(process, spec, start);
    } catch (error) {
      if (error instanceof BrokenPipeError) throw error;
      if (error instanceof HelpRequest && !process.isBusybox) {
        await process.stdout.write((await process.load(loadUsage)).helpText(process, spec));
        return 0;
      }
      if (error instanceof UsageError) {
        await process.stderr.write(usageMessage(process, error, spec.usageHint));
        return codeOf(error.exitCode);
      }
      chargeExhaustion(process, error);
      await process.stderr.write(`${process.name}: ${exhaustionText(error) ?? describeFailure(process, error)}\n`);
      return codeOf(1);
    }
  };
  return withOptionSpec(spec, program);
}

/** Attaches a program's options to it, for `man` and the lessons' coach. */
export const withOptionSpec = (optionSpec: OptionSpec, program: Program): Program => Object.assign(program, { optionSpec });

export const optionSpecOf = (program: Program & { readonly optionSpec?: OptionSpec }): OptionSpec | undefined => program.optionSpec;

export interface Input {
  /** The operand as given; `-` for standard input. */
  readonly name: string;
  readonly reader: ByteReader;
}

/** Returns the start of the error message for an input that can't be opened. The default is the operand itself. */
export type OpenErrorPrefix = (operand: string, isBusybox: boolean) => string;

/**
 * Opens each operand and passes it to `use`. With `-` or no operands, it reads standard input. If an operand can't be opened, it prints an
 * error, continues, and returns `failureCode` at the end.
 */
export async function forEachInput(
  process: Tool,
  operands: readonly string[],
  use: (input: Input) => Promise<void>,
  failureCode = 1,
  unopened: OpenErrorPrefix = (operand) => operand,
): Promise<number> {
  let status = 0;
  const pace = createPace(process);
  for (const name of operands.length ? operands : ['-']) {
    let reader: ByteReader;
    try {
      reader =
        name === '-' ? process.stdin : pacedReader(openForReading(process.files, resolvePath(process.cwd, name), process.random), pace);
    } catch (error) {
      await process.stderr.write(`${process.name}: ${unopened(name, process.isBusybox ?? false)}: ${failureText(error)}\n`);
      status = failureCode;
      continue;
    }
    await use({ name, reader });
  }
  return status;
}

/** Parses an option's value as an integer. Throws UsageError. */
export function wholeNumber(text: string, usageMessage: string): number {
  if (!/^[-+]?\d+$/.test(text)) throw new UsageError(`${usageMessage}: '${text}'`);
  return Number(text);
}
