/** Reads and writes vim's files, preserving their encoding and line endings. */
import { FileError, type FileStat } from '#host';
import { binaryString, bytesOfBinaryString, decodeMarked, encodeMarked, hasRawBytes, type TextFormat } from '#stdlib';
import { failureText } from '../messages.ts';
import { resolvePath } from '../paths.ts';
import type { Editor } from './editor.ts';
import { fail } from './errors.ts';
import { checkSize } from './text.ts';

export interface Content {
  readonly lines: string[];
  readonly encoding: TextFormat['encoding'] | 'latin1';
  readonly hasByteOrderMark: boolean;
  readonly isDos: boolean;
  readonly hasFinalNewline: boolean;
}

/** The supported values of 'fileencoding'. */
const ENCODINGS: Readonly<Record<string, Content['encoding']>> = {
  '': 'utf-8',
  utf8: 'utf-8',
  'utf-8': 'utf-8',
  'utf-16': 'utf-16be',
  'utf-16le': 'utf-16le',
  latin1: 'latin1',
};

export const pathOf = ({ environment: { process } }: Editor, name: string): string => resolvePath(process.cwd, name);

/** Runs a file operation. `onFailure` gets the C library's text for its error. */
export function tryFiles<T>(work: () => T, onFailure: (reason: string) => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return onFailure(failureText(error));
  }
}

/** Stats a file, or returns undefined if it's missing or inaccessible. A later read or write reports the reason. */
export const statOf = (editor: Editor, name: string): FileStat | undefined =>
  tryFiles(
    () => editor.environment.process.files.stat(pathOf(editor, name)),
    () => undefined,
  );

export function readFile(editor: Editor, name: string): Uint8Array {
  return tryFiles(
    () => editor.environment.process.files.readBytes(pathOf(editor, name)),
    (reason) => fail(`E484: Can't open file ${name}: ${reason}`),
  );
}

/** Decodes a file. As in Vim, one that is neither UTF-8 nor marked as UTF-16 is read as Latin-1, which keeps every byte. */
export function decode(bytes: Uint8Array): Content {
  checkSize(bytes.length);
  const marked = decodeMarked(bytes);
  const { text, ...format } =
    marked.encoding === 'utf-8' && hasRawBytes(marked.text)
      ? ({ text: binaryString(bytes), encoding: 'latin1', hasByteOrderMark: false } as const)
      : marked;
  const isDos = text.includes('\r\n') && !/(?<!\r)\n/.test(text);
  const lines = text.split(isDos ? '\r\n' : '\n');
  const hasFinalNewline = lines.at(-1) === '';
  if (hasFinalNewline) lines.pop();
  return { lines, ...format, isDos, hasFinalNewline };
}

export function encode({ lines, encoding, hasByteOrderMark, isDos, hasFinalNewline }: Content): Uint8Array {
  const text = (hasFinalNewline ? [...lines, ''] : lines).join(isDos ? '\r\n' : '\n');
  if (encoding !== 'latin1') return encodeMarked(text, { encoding, hasByteOrderMark });
  if (/[\u0100-\uffff]/.test(text)) fail('E513: Write error, conversion to Latin-1 failed');
  return bytesOfBinaryString(text);
}

export function contentOfLines({ buffer, options }: Editor, first: number, last: number): Content {
  return {
    lines: buffer.isEmpty ? [] : buffer.lines(first, last),
    encoding: ENCODINGS[options.fileencoding]!,
    hasByteOrderMark: options.bomb,
    isDos: options.fileformat === 'dos',
    hasFinalNewline: options.endofline || options.fixendofline || last < buffer.lastRow,
  };
}

/** Returns a text such as `[dos] 3L, 20B`. */
export function describeContent({ lines, encoding, isDos, hasFinalNewline }: Content, bytes: number, tag = ''): string {
  const tags = `${tag}${hasFinalNewline ? '' : '[noeol]'}${encoding === 'utf-8' ? '' : '[converted]'}${isDos ? '[dos]' : ''}`;
  return `${tags} ${lines.length}L, ${bytes}B`.trimStart();
}

/** Shows a message about a file, truncated at the start if it doesn't fit on one row. */
export function showFileMessage(editor: Editor, name: string, text: string): void {
  const message = `"${name}" ${text}`;
  const room = editor.environment.screen.columns - 1;
  editor.show(message.length > room ? `<${message.slice(1 - room)}` : message);
}

/** Expands `~`, environment variables, `%` for the current file and `#` for the previous one. */
export function expandFileName(editor: Editor, text: string): string {
  const { env } = editor.environment.process;
  return text.replace(/\\(.)|^~(?=\/|$)|\$(\w+)|[%#]/g, (whole, escaped?: string, variable?: string) => {
    if (whole === '%') return editor.file.name || fail("E499: Empty file name for '%' or '#'");
    if (whole === '#') return editor.alternateName || fail("E194: No alternate file name to substitute for '#'");
    return escaped ?? env[variable ?? 'HOME'] ?? whole;
  });
}

export function completeFileName(editor: Editor, word: string): string[] {
  const directory = word.slice(0, word.lastIndexOf('/') + 1);
  const stem = word.slice(directory.length);
  const path = pathOf(editor, expandFileName(editor, directory) || '.');
  return tryFiles(
    () => editor.environment.process.files.list(path),
    () => [],
  )
    .filter((name) => name.startsWith(stem) && (stem !== '' || !name.startsWith('.')))
    .map((name) => directory + name.replace(/[ %#|]/g, '\\$&') + (statOf(editor, `${path}/${name}`)?.kind === 'directory' ? '/' : ''));
}
