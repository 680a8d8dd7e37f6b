/**
 * awk's command line and error messages, as in Debian's mawk or in BusyBox. For the language, start with ../awk/parse.ts and ../awk/run.ts.
 */
import { FileError, type Program } from '#host';
import { PatternError } from '#stdlib';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { parseAwk } from '../awk/parse.ts';
import { awkCompiler, compileLiterals } from '../awk/patterns.ts';
import { AwkRun } from '../awk/run.ts';
import { AwkState } from '../awk/state.ts';
import { AwkError } from '../awk/syntax.ts';
import { unescaped } from '../awk/tokens.ts';
import { assignWord, AwkIo } from '../awk/io.ts';
import { readText } from '../input.ts';
import { failureText } from '../messages.ts';
import { openOperand, tryFile } from '../operand-file.ts';
import type { Programs } from '../program.ts';
import { fromByteString, toByteString } from '../record-reader.ts';
import { regexpsFor } from '../regular-expression.ts';

async function readProgram(process: Tool, name: string): Promise<string> {
  const reader = tryFile(() => openOperand(process, name));
  if (!(reader instanceof FileError)) return readText(reader);
  throw new UsageError(process.isBusybox ? `can't open '${name}': ${failureText(reader)}` : `cannot open ${name} (${failureText(reader)})`);
}

function describe({ message, busyboxMessage, line }: AwkError, state: AwkState, source: string, file: string | undefined): string {
  if (state.isBusybox) return `${file ?? 'cmd. line'}:${Math.min(line ?? 1, source.trimEnd().split('\n').length)}: ${busyboxMessage}`;
  if (line !== undefined) return `${file === undefined ? '' : `${file}: `}line ${line}: ${message}`;
  const show = (name: string): string => state.text(state.get(name));
  return `run time error: ${message}\n\tFILENAME="${show('FILENAME')}" FNR=${show('FNR')} NR=${show('NR')}`;
}

async function run(process: Tool, options: GivenOptions, programs: Programs): Promise<number> {
  const { isBusybox = false } = process;
  const operands = [...options.operands];
  const pieces = options.has('f') ? [] : operands.splice(0, 1);
  for (const name of options.values('f')) pieces.push(await readProgram(process, name));
  if (pieces.length === 0)
    throw isBusybox ? new MisuseError('') : new UsageError('usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]');
  const source = toByteString(pieces.join('\n'));
  const compile = awkCompiler(await regexpsFor(process), isBusybox);
  const state = new AwkState(compile, isBusybox);
  if (options.has('F')) state.set('FS', unescaped(toByteString(options.value('F')!)));
  for (const word of options.values('v'))
    if (!assignWord(state, toByteString(word))) throw isBusybox ? new MisuseError('') : new UsageError(`improper assignment: -v ${word}`);
  for (const [array, values] of [
    ['ENVIRON', process.env],
    ['ARGV', ['awk', ...operands]],
  ] as const)
    for (const [key, value] of Object.entries(values)) state.setElement(array, key, state.inputText(toByteString(value)));
  state.set('ARGC', operands.length + 1);
  const io = new AwkIo(process, programs, state);
  try {
    compileLiterals(source, compile);
    return await new AwkRun(parseAwk(source), state, io).run();
  } catch (error) {
    if (error instanceof AwkError) throw new UsageError(fromByteString(describe(error, state, source, options.value('f'))));
    throw error instanceof PatternError ? new UsageError(error.message) : error;
  } finally {
    await io.closeOutputs();
  }
}

/** The awk program. `programs` provides the shell that runs its pipes and `system` calls. */
export const awk = (programs: Programs): Program =>
  applet({ values: 'Fvf', stopAtOperand: true }, (process, options) => run(process, options, programs), 2);
