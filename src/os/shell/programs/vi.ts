/** vi, the modal editor, on the whole terminal. */
import type { Process } from '#host';
import { PatternError } from '#stdlib';
import { applet, UsageError, type GivenOptions } from '../applet.ts';
import { failureText } from '../messages.ts';
import type { OptionSpec } from '../options.ts';
import { resolvePath } from '../paths.ts';
import { regexpsFor } from '../regular-expression.ts';
import { withScreen, type Screen } from '../terminal/screen.ts';
import type { Buffer } from '../vi/buffer.ts';
import { Editor } from '../vi/editor.ts';
import { patternMessage, type ExHost } from '../vi/ex.ts';

function readFile(process: Process, name: string): string {
  const path = resolvePath(process.cwd, name);
  return process.files.stat(path) ? process.files.readText(path) : '';
}

function writeFile(process: Process, text: string, name: string): string {
  const path = resolvePath(process.cwd, name);
  const isNew = !process.files.stat(path);
  process.files.write(path, text);
  const lines = text === '' ? 0 : text.split('\n').length - 1;
  return `"${name}" ${isNew ? '[New] ' : ''}${lines}L, ${new TextEncoder().encode(text).length}B written`;
}

/** First row shown, so that the cursor's row is on screen. */
function scrolled(top: number, row: number, height: number): number {
  if (row < top) return row;
  return row >= top + height ? row - height + 1 : top;
}

function drawText(screen: Screen, buffer: Buffer, top: number, status: string, numbered: boolean): Promise<void> {
  const height = screen.rows - 1;
  const gutter = numbered ? 4 : 0;
  const width = screen.columns - gutter;
  // A long line is shown from where the cursor can be seen.
  const left = Math.max(0, buffer.column - width + 1);
  const rows = Array.from({ length: height }, (_, at) => {
    const line = buffer.lines[top + at];
    if (line === undefined) return '~';
    const shown = line.replaceAll('\t', ' ').slice(left, left + width);
    return numbered ? `${String(top + at + 1).padStart(3)} ${shown}` : shown;
  });
  return screen.draw([...rows, status], { row: buffer.row - top, column: buffer.column - left + gutter });
}

async function runVi(process: Process, screen: Screen, name: string, options: GivenOptions): Promise<number> {
  const host: ExHost = {
    name,
    regexps: await regexpsFor(process),
    isReadOnly: options.last('R', 'M', 'm') !== undefined,
    isOwnFile: (other) => resolvePath(process.cwd, other) === resolvePath(process.cwd, name),
    exists: (other) => process.files.stat(resolvePath(process.cwd, other)) !== undefined,
    write: (text, to) => writeFile(process, text, to),
    read: () => readFile(process, name),
  };
  const isNew = !process.files.stat(resolvePath(process.cwd, name));
  const editor = new Editor(readFile(process, name), host);
  editor.message = isNew ? `"${name}" [New]` : `"${name}" ${editor.buffer.lines.length}L`;
  const startupKeys = options.values('c').flatMap((command) => [':', ...command, 'enter']);
  let top = 0;
  while (editor.over === undefined) {
    const line = editor.mode === 'command' ? `:${editor.commandLine}` : editor.mode === 'search' ? `/${editor.commandLine}` : undefined;
    const draw = (): Promise<void> => {
      top = scrolled(top, editor.buffer.row, screen.rows - 1);
      return drawText(screen, editor.buffer, top, line ?? (editor.mode === 'insert' ? '-- INSERT --' : editor.message), editor.numbered);
    };
    const key = startupKeys.shift() ?? (await screen.drawAndRead(draw));
    if (key === undefined) return 1;
    try {
      editor.key(key);
    } catch (error) {
      editor.message =
        error instanceof PatternError ? patternMessage(error) : `"${name}" E212: Can't open file for writing: ${failureText(error)}`;
    }
  }
  return editor.over;
}

/** Options that only concern the display, swap files and startup files are accepted and change nothing. */
const VI_OPTIONS: OptionSpec = { flags: 'RMmnNbCfoOpX', values: 'cuiT', longFlags: ['clean', 'noplugin'] };

/** vi [-R] [-c COMMAND] FILE */
export const vi = applet(VI_OPTIONS, async (process, options) => {
  const name = options.operands.find((word) => !/^(\+|-$)/.test(word));
  if (!name) {
    await process.stderr.write(`usage: ${process.name} FILE\n`);
    return 1;
  }
  if (process.files.stat(resolvePath(process.cwd, name))?.kind === 'directory') throw new UsageError(`${name}: Is a directory`);
  const code = await withScreen(process, (screen) => runVi(process, screen, name, options));
  if (code === undefined) throw new UsageError('Output is not to a terminal');
  return code;
});
