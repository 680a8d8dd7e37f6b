/** The Ex commands that only display information. */
import type { Editor } from '../editor.ts';
import { showFileMessage } from '../files.ts';
import { wrapText } from '../layout.ts';
import { textOf } from '../registers.ts';
import { counted } from '../text.ts';
import type { Call, ExCommand } from './command.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const HELP = `This vim has no help pages. These are the main keys:
  i a o      insert text      Esc        stop inserting
  :wq        save and quit    :q!        quit, don't save
  u          undo             Ctrl+R     redo
  dd yy p    cut, copy, put   .          repeat a change
  v V        select           > <        indent a selection
  /text n    search           :%s/a/b/g  replace
  gg G :12   go to a line     :set all   list the options`;

function printCut(editor: Editor, text: string): void {
  const width = editor.environment.screen.columns;
  editor.print(wrapText(text.slice(0, width), width)[0]!);
}

function printLines(editor: Editor, { name, first, last }: Call): void {
  const isNumbered = name === 'number' || name === '#' || editor.options.number;
  for (const [at, line] of editor.buffer.lines(first, last).entries())
    editor.print((isNumbered ? `${first + at + 1} `.padStart(4) : '') + (name === 'list' ? `${line.replaceAll('\t', '^I')}$` : line));
  editor.goToLine(last);
}

function listRegisters(editor: Editor, { argument }: Call): void {
  editor.print('Type Name Content');
  for (const name of argument || `"0123456789${LETTERS}-.:%/`) {
    const register = editor.registers.find(name);
    if (register) printCut(editor, `  ${register.shape[0]}  "${name}   ${textOf(register)}`);
  }
}

function listMarks(editor: Editor, { argument }: Call): void {
  editor.print('mark line  col file/text');
  for (const name of argument || `'${LETTERS}${LETTERS.toUpperCase()}[]^.<>`) {
    if (!editor.buffer.marks.has(name)) continue;
    const { row, column } = editor.mark(name);
    printCut(editor, ` ${name}${String(row + 1).padStart(7)}${String(column).padStart(5)} ${editor.buffer.line(row).trimStart()}`);
  }
}

function describeFile(editor: Editor): void {
  const { buffer, cursor, options, file } = editor;
  const lines = buffer.lastRow + 1;
  const tags = (buffer.isModified ? '[Modified]' : '') + (options.readonly ? '[readonly]' : '');
  const size = buffer.isEmpty ? '--No lines in buffer--' : `${counted(lines, 'line')} --${Math.floor((100 * (cursor.row + 1)) / lines)}%--`;
  showFileMessage(editor, file.name || '[No Name]', `${tags} ${size}`.trimStart());
}

export const LISTINGS: readonly ExCommand[] = [
  { names: 'p[rint] nu[mber] # l[ist]', range: 'line', takes: 'count', run: printLines },
  { names: '=', range: 'all', run: (editor, { last }) => editor.print(String(last + 1)) },
  { names: 'reg[isters] di[splay]', takes: 'keys', run: listRegisters },
  { names: 'marks', takes: 'keys', run: listMarks },
  { names: 'f[ile]', run: describeFile },
  { names: 'pw[d]', run: (editor) => editor.show(editor.environment.process.cwd) },
  { names: 'h[elp]', takes: 'rest', run: (editor) => HELP.split('\n').forEach((line) => editor.print(line)) },
];
