/**
 * Opens and reads the inputs of the text tools. Like coreutils, most of them count and compare bytes instead of characters. They work on
 * binary strings, which have one character per byte, so convert an argument with `toBinary` before comparing it with input.
 */
import { emptyReader, FileError, type ByteReader, type ByteWriter } from '#host';
import { binaryString, bytesOf, bytesOfBinaryString, textOf } from '#stdlib';
import { UsageError, type GivenOptions, type Input, type Tool } from '../../applet.ts';
import { checkItemCount, checkTextLength, memoryLimitedInput } from '../../input.ts';
import { openForReading, openForWriting } from '../../io.ts';
import { failureText } from '../../messages.ts';
import { createPace, pacedReader } from '../../pace.ts';
import { resolvePath } from '../../paths.ts';

export const toBinary = (text: string): string => binaryString(bytesOf(text));
export const fromBinary = (binary: string): string => textOf(bytesOfBinaryString(binary));
export const writeBinary = (writer: ByteWriter, binary: string): Promise<void> => writer.write(bytesOfBinaryString(binary));

/** Quotes a file's name for a message, if a shell would need that. */
export const quoteName = (name: string): string => (/^$|[ !"$&()*:;<=>?[\\^`|]/.test(name) ? `'${name}'` : name);

/**
 * A tool's error messages for a file that it can't open, and for a directory. `%s` is the name, `%q` the name after `quoteName`, and `%e`
 * the reason. With an empty message, a directory counts as an empty file.
 */
type Messages = readonly [unopened: string, directory?: string];

const CANNOT_OPEN = "cannot open '%s' for reading: %e";
const GNU_MESSAGES: Readonly<Record<string, Messages>> = {
  base64: ['%q: %e', 'read error: %e'],
  cksum: ['%q: %e', ''],
  column: ['%s: %e', 'read failed: %e'],
  hd: ['%s: %e'],
  head: [CANNOT_OPEN, "error reading '%s': %e"],
  hexdump: ['%s: %e'],
  join: ['%q: %e', 'read error: %e'],
  rev: ['cannot open %s: %e', '%s: 0: %e'],
  shuf: ['%q: %e', 'read error: %e'],
  sort: ['cannot read: %q: %e', 'read failed: %q: %e'],
  split: [CANNOT_OPEN, '%q: %e'],
  strings: ["'%s': No such file", "Warning: '%s' is a directory"],
  tac: ["failed to open '%s' for reading: %e", '%q: read error: Invalid argument'],
  tail: [CANNOT_OPEN, "error reading '%s': %e"],
  uniq: ['%q: %e', "error reading '%s'"],
  xxd: ['%s: %e', '%e'],
};
const CANT_OPEN = "can't open '%s': %e";
const IO_ERROR: Messages = ['%s: %e', '%s: Input/output error'];
const BUSYBOX_MESSAGES: Readonly<Record<string, Messages>> = {
  base64: ['%s: %e', 'read error: %e'],
  cat: [CANT_OPEN, 'read error: %e'],
  expand: IO_ERROR,
  fold: IO_ERROR,
  head: IO_ERROR,
  hexdump: ['%s: %e'],
  od: ['%s: %e', '%s: read error'],
  sum: [CANT_OPEN, "can't read '%s': %e"],
  tac: ['%s: %e'],
  tail: [CANT_OPEN, 'read error: %e'],
  unexpand: IO_ERROR,
  uniq: [CANT_OPEN, '%s: I/O error'],
  wc: ['%s: %e'],
  xxd: ['%s: %e'],
};

/** The tools from util-linux, which treat `-` as a file name and not as standard input. */
const UTIL_LINUX = ['column', 'hd', 'hexdump', 'rev'];

export class InputError extends UsageError {
  constructor(
    message: string,
    readonly isDirectory: boolean,
  ) {
    super(message);
  }
}

/** Opens a file, or standard input for `-`. Throws InputError. */
export function openInput(process: Tool, name: string, isStdin = name === '-'): ByteReader {
  if (isStdin) return process.stdin;
  try {
    if (name === '') throw new FileError('ENOENT', name);
    return pacedReader(openForReading(process.files, resolvePath(process.cwd, name), process.random), createPace(process));
  } catch (error) {
    const tool = process.isBusybox && process.name.endsWith('sum') ? 'sum' : process.name;
    const [unopened, directory = unopened]: Messages = process.isBusybox
      ? (BUSYBOX_MESSAGES[tool] ?? ['%s: %e', ''])
      : (GNU_MESSAGES[tool] ?? ['%q: %e']);
    const isDirectory = error instanceof FileError && error.code === 'EISDIR';
    if (isDirectory && directory === '') return emptyReader;
    const parts: Record<string, string> = { '%s': name, '%q': quoteName(name), '%e': failureText(error) };
    throw new InputError(
      (isDirectory ? directory : unopened).replace(/%./g, (part) => parts[part]!),
      isDirectory,
    );
  }
}

/** Opens a file for writing, or returns standard output if there's no name. Throws FileError. */
export function openOutput({ stdout, files, cwd }: Tool, name: string | undefined, isAppending = false): ByteWriter {
  if (name === '') throw new FileError('ENOENT', "''");
  return name === undefined ? stdout : openForWriting(files, resolvePath(cwd, name), isAppending);
}

export const warn = ({ stderr, name }: Tool, message: string): Promise<void> => stderr.write(`${name}: ${message}\n`);
export const orStdin = (operands: readonly string[]): readonly string[] => (operands.length > 0 ? operands : ['-']);

/**
 * Opens each operand, passes it to `use`, and returns the exit status. With `usesDirectories`, a directory is reported as an error and then
 * passed as an empty input, for tools that still print a heading or a count for it.
 */
export async function readInputs(
  process: Tool,
  operands: readonly string[],
  use: (input: Input) => Promise<void>,
  { usesDirectories = false } = {},
): Promise<number> {
  const knowsDash = operands.length === 0 || process.isBusybox === true || !UTIL_LINUX.includes(process.name);
  let status = 0;
  for (const name of orStdin(operands)) {
    try {
      await use({ name, reader: openInput(process, name, name === '-' && knowsDash) });
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      await warn(process, error.message);
      if (error.isDirectory && usesDirectories) await use({ name, reader: emptyReader });
      status = 1;
    }
  }
  return status;
}

/** Returns the character that ends a line, which `-z` changes. */
export const lineEndOf = (options: GivenOptions): string => (options.has('z') ? '\0' : '\n');

/**
 * Yields the lines that each read completes, as binary strings, together with their terminator. The terminator is empty for an unterminated
 * last line.
 */
export async function* binaryBlocks(reader: ByteReader, end = '\n'): AsyncGenerator<[lines: string[], end: string]> {
  let rest = '';
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) {
    const lines = binaryString(chunk).split(end);
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    checkTextLength(rest.length);
    if (lines.length > 0) yield [lines, end];
  }
  if (rest !== '') yield [[rest], ''];
}

export async function* binaryLines(reader: ByteReader, end: string): AsyncGenerator<string, undefined> {
  for await (const [lines] of binaryBlocks(reader, end)) yield* lines;
}

/** Reads all lines as binary strings. Throws MemoryExhausted. */
export async function readBinaryLines(reader: ByteReader, end = '\n'): Promise<string[]> {
  const all: string[] = [];
  for await (const [lines] of binaryBlocks(memoryLimitedInput(reader), end)) for (const line of lines) checkItemCount(all.push(line));
  return all;
}

/** Splits NUL-terminated records at newlines too, as BusyBox does with `-z`. */
export const splitAtNewlines = (lines: readonly string[]): string[] => lines.flatMap((line) => line.replace(/\n$/, '').split('\n'));

/** Transforms each line of the operands with `change`, and prints the result. */
export const mapLines = (process: Tool, options: GivenOptions, change: (line: string, end: string) => string): Promise<number> =>
  readInputs(process, options.operands, async ({ reader }) => {
    for await (const [lines, end] of binaryBlocks(reader, lineEndOf(options))) {
      let text = '';
      for (const line of lines) checkTextLength((text += change(line, end)).length);
      await writeBinary(process.stdout, text);
    }
  });
