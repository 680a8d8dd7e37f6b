/** These functions read and write files, and keep their encoding and line ends. */
import { FileError, type FileStat } from '#host';
import { failureText } from '../messages.ts';
import { resolvePath } from '../paths.ts';
import type { Editor, OpenFile } from './editor.ts';
import { fail } from './errors.ts';
import { checkSize } from './text.ts';

export interface Content {
  readonly lines: string[];
  readonly encoding: OpenFile['encoding'];
  readonly isDos: boolean;
  readonly hasFinalNewline: boolean;
}

const BYTE_ORDER_MARK = '\uFEFF';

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

/** Returns undefined for a file that is missing or out of reach. Reading or writing it reports the reason. */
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

/** As in Vim, a file that isn't valid UTF-8 is read as Latin-1, which keeps every byte. */
export function decode(bytes: Uint8Array): Content {
  checkSize(bytes.length);
  let text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  const again = text.includes('\uFFFD') ? new TextEncoder().encode(text) : undefined;
  const encoding = again?.some((byte, at) => byte !== bytes[at]) ? 'latin1' : text.startsWith(BYTE_ORDER_MARK) ? 'utf-8-bom' : 'utf-8';
  if (encoding === 'latin1') text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  if (encoding === 'utf-8-bom') text = text.slice(1);
  const isDos = text.includes('\r\n') && !/(?<!\r)\n/.test(text);
  const lines = text.split(isDos ? '\r\n' : '\n');
  const hasFinalNewline = lines.at(-1) === '';
  if (hasFinalNewline) lines.pop();
  return { lines, encoding, isDos, hasFinalNewline };
}

export function encode({ lines, encoding, isDos, hasFinalNewline }: Content): Uint8Array {
  const text = (hasFinalNewline ? [...lines, ''] : lines).join(isDos ? '\r\n' : '\n');
  if (encoding !== 'latin1') return new TextEncoder().encode((encoding === 'utf-8-bom' ? BYTE_ORDER_MARK : '') + text);
  if (/[\u0100-\uffff]/.test(text)) fail('E513: Write error, conversion to Latin-1 failed');
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

export function contentOfLines({ buffer, file, options }: Editor, first: number, last: number): Content {
  return {
    lines: buffer.isEmpty ? [] : buffer.lines(first, last),
    encoding: file.encoding,
    isDos: options.fileformat === 'dos',
    hasFinalNewline: options.endofline || options.fixendofline || last < buffer.lastRow,
  };
}

/** Returns a text such as `[dos] 3L, 20B`. */
export function describeContent({ lines, encoding, isDos, hasFinalNewline }: Content, bytes: number, tag = ''): string {
  const tags = `${tag}${hasFinalNewline ? '' : '[noeol]'}${encoding === 'latin1' ? '[converted]' : ''}${isDos ? '[dos]' : ''}`;
  return `${tags} ${lines.length}L, ${bytes}B`.trimStart();
}

/** Shows a message about a file. It loses its start if it would need a second row. */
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
