/** sed's command line and its editing in place. For the language, start with ../../sed/syntax.ts and ../../sed/run.ts. */
import { INPUT_LENGTH_MAX, MemoryExhausted, type Program } from '#host';
import { byteLength } from '#stdlib';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { readText } from '../../input.ts';
import { tryStat } from '../../io.ts';
import { openOperand, requireFile } from '../../operand-file.ts';
import { createPace, FILTER_BUSY_AFTER_TURNS } from '../../pace.ts';
import { canonicalPath, resolvePath } from '../../paths.ts';
import { regexpsFor } from '../../regular-expression.ts';
import { SedRun } from '../../sed/run.ts';
import { EXIT_IO, ScriptFiles, SedInput, SedOutput } from '../../sed/streams.ts';
import { parseSed, SedSyntaxError, UnmatchedBraceError, type Command } from '../../sed/syntax.ts';

/** The part of a script that one -e or -f gives. */
interface Piece {
  readonly text: string;
  readonly file?: string;
}

async function readPieces(process: Tool, options: GivenOptions): Promise<Piece[]> {
  const pieces: Piece[] = [];
  for (const { name, value } of options.sequence) {
    if (name === 'e') pieces.push({ text: value });
    if (name !== 'f') continue;
    const [subject, code] = process.isBusybox ? [value, 1] : [`couldn't open file ${value}`, EXIT_IO];
    const text = await readText(requireFile(() => openOperand(process, value), subject, code));
    pieces.push({ text: text.replace(/\n$/, ''), file: value });
  }
  return pieces;
}

/** Formats a syntax error's position in its -e expression or -f file. */
function placeOf(pieces: readonly Piece[], error: SedSyntaxError): string {
  let [index, offset] = [0, error.at!];
  while (index < pieces.length - 1 && offset > pieces[index]!.text.length + 1) offset -= pieces[index++]!.text.length + 1;
  const { text, file } = pieces[index]!;
  const before = text.slice(0, offset);
  if (file !== undefined) return `file ${file} line ${before.split('\n').length}`;
  const number = pieces.slice(0, index + 1).filter((piece) => piece.file === undefined).length;
  return `-e expression #${number}, char ${error instanceof UnmatchedBraceError ? 0 : byteLength(before)}`;
}

async function compile(process: Tool, pieces: readonly Piece[], isExtended: boolean): Promise<Command[]> {
  try {
    const commands = parseSed(pieces.map(({ text }) => text).join('\n'), isExtended, await regexpsFor(process));
    const ranged = process.isBusybox && commands.find(({ letter, to }) => to && 'air'.includes(letter));
    if (ranged) throw new UsageError(`command '${ranged.letter}' uses only one address`);
    return commands;
  } catch (error) {
    if (!(error instanceof SedSyntaxError)) throw error;
    if (process.isBusybox) throw new UsageError(error.busyboxMessage);
    throw error.at === undefined ? new UsageError(error.message, EXIT_IO) : new UsageError(`${placeOf(pieces, error)}: ${error.message}`);
  }
}

function replaceFile({ files, cwd }: Tool, name: string, text: string, options: GivenOptions): void {
  const given = resolvePath(cwd, name);
  const path = options.has('follow-symlinks') ? canonicalPath(files, given)! : given;
  const { mode } = files.stat(path)!;
  const suffix = options.value('i');
  if (suffix) {
    const backup = suffix.includes('*') ? path.replace(/[^/]*$/, (base) => suffix.split('*').join(base)) : path + suffix;
    files.write(backup, files.readBytes(path), { mode });
  }
  // Replace a symbolic link with a regular file, and leave its target unchanged, as `sed -i` does.
  if (files.stat(path, { follow: false })?.kind === 'symlink') files.remove(path);
  files.write(path, text, { mode });
}

async function run(process: Tool, options: GivenOptions): Promise<number> {
  const { isBusybox = false } = process;
  const names = [...options.operands];
  const pieces = await readPieces(process, options);
  if (pieces.length + names.length === 0) throw new MisuseError(isBusybox ? '' : 'no script specified');
  if (pieces.length === 0) pieces.push({ text: names.shift()! });
  const commands = await compile(process, pieces, options.has('E') || options.has('r'));
  const [isInPlace, separator] = [options.has('i'), options.has('z') ? '\0' : '\n'];
  const files = new ScriptFiles(process, separator);
  for (const { file } of commands) if (file !== undefined) files.output(file);
  if (isInPlace && names.length === 0)
    throw isBusybox ? new UsageError('-i requires an argument') : new UsageError('no input files', EXIT_IO);
  if (names.length === 0) names.push('-');
  const isQuiet = options.has('n') || /^#n(\n|$)/.test(pieces[0]!.text);
  const sed = new SedRun(commands, { isQuiet, isBusybox, separator, files, pace: createPace(process, FILTER_BUSY_AFTER_TURNS) });
  const stdout = new SedOutput((text) => process.stdout.write(text), separator);
  let hasFailed = false;
  for (const group of isInPlace || options.has('s') ? names.map((name) => [name]) : [names]) {
    const name = group[0]!;
    if (isInPlace && (name === '-' || tryStat(process.files, resolvePath(process.cwd, name))?.kind === 'directory'))
      throw new UsageError(`couldn't edit ${name}: not a regular file`, isBusybox ? 1 : EXIT_IO);
    if (options.has('follow-symlinks') && name !== '-' && !tryStat(process.files, resolvePath(process.cwd, name)))
      throw new UsageError(`couldn't readlink ${name}: No such file or directory`, EXIT_IO);
    let edited = '';
    const collect = (text: string): void => {
      edited += text;
      if (edited.length > INPUT_LENGTH_MAX) throw new MemoryExhausted();
    };
    const input = new SedInput(process, group, separator);
    await sed.run(input, isInPlace ? new SedOutput(collect, separator) : stdout);
    hasFailed ||= input.hasFailed;
    if (isInPlace && !input.hasFailed) replaceFile(process, name, edited, options);
    if (sed.exitCode !== undefined && !isBusybox) break;
  }
  return hasFailed ? (isBusybox ? 1 : 2) : (sed.exitCode ?? 0);
}

const LONG = {
  quiet: 'n',
  silent: 'n',
  'regexp-extended': 'E',
  expression: 'e',
  file: 'f',
  'in-place': 'i',
  separate: 's',
  'null-data': 'z',
  // --unbuffered is accepted and has no effect, because output is never buffered.
  unbuffered: 'u',
} as const;

export const sed: Program = applet(
  {
    flags: 'nErsuz',
    values: 'ef',
    optionalValues: 'i',
    long: LONG,
    longFlags: ['follow-symlinks', 'posix', 'debug'],
    ignored: ['posix', 'debug'],
  },
  run,
);
