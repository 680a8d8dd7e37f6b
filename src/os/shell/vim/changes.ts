/** The Normal mode commands that edit text without a motion. `.` repeats them. */
import type { Editor } from './editor.ts';
import { join, put, swapCase } from './edits.ts';
import { fail } from './errors.ts';
import { incremented } from './increment.ts';
import { indentWidth, withIndent } from './indent.ts';
import { insert } from './insert.ts';
import { keyTable } from './key-names.ts';
import type { Operation } from './operators.ts';
import { indentOf, nextColumn, repeat, type Position } from './text.ts';
import { Typing } from './typing.ts';

type Command = (editor: Editor, operation: Operation) => unknown;

const insertAt =
  (place: (editor: Editor) => Position): Command =>
  (editor, { count }) => {
    editor.cursor = place(editor);
    return insert(editor, { count });
  };

function lastInsertPosition({ buffer, cursor }: Editor): Position {
  const mark = buffer.marks.get('^') ?? cursor;
  const { row, column } = buffer.endOf(Math.min(mark.row, buffer.lastRow));
  return { row, column: Math.min(column, mark.column) };
}

/** Returns the end of `count` characters from the cursor, or undefined if the line has fewer. */
function endOfCharacters({ cursor, line }: Editor, count: number): Position | undefined {
  let { column } = cursor;
  for (let done = 0; done < count; done++) {
    if (column >= line.length) return undefined;
    column = nextColumn(line, column);
  }
  return { row: cursor.row, column };
}

const replaceCharacters: Command = (editor, { count, character = '' }) => {
  const end = endOfCharacters(editor, count) ?? fail();
  const isTyped = /[\r\n\t]/.test(character);
  editor.cursor = editor.buffer.replace(editor.cursor, end, isTyped ? '' : repeat(character, count));
  const typing = new Typing(editor);
  if (character === '\t') for (let done = 0; done < count; done++) typing.tab();
  else if (isTyped) typing.lineBreak();
  typing.dropAutoIndent();
  editor.cursor = editor.before(editor.cursor);
};

const swapCharacters: Command = (editor, { count }) => {
  const { buffer, cursor, line } = editor;
  if (line === '') fail();
  const end = endOfCharacters(editor, count) ?? buffer.endOf(cursor.row);
  editor.cursor = buffer.replace(cursor, end, swapCase(line.slice(cursor.column, end.column)));
};

const putRegister: Command = (editor, { key, count, register }) => {
  const { cursor, options } = editor;
  editor.buffer.startStep();
  let content = editor.registers.get(register);
  const isAfter = key.endsWith('p') && key !== '[p';
  if (/[[\]]/.test(key) && content.shape !== 'block') {
    const kept = content.shape === 'lines' ? 0 : 1;
    const extra = indentWidth(editor.line, options) - indentWidth(content.lines.slice(kept).find(Boolean) ?? '', options);
    content = {
      ...content,
      lines: content.lines.map((line, at) => (at < kept ? line : line && withIndent(line, indentWidth(line, options) + extra, options))),
    };
  }
  const end = put(
    editor,
    content,
    !isAfter ? cursor : content.shape === 'lines' ? { row: cursor.row + 1, column: 0 } : editor.after(cursor),
    count,
  );
  if (key.startsWith('g')) editor.cursor = end;
};

const joinLines: Command = (editor, { key, count }) => {
  const { cursor, buffer } = editor;
  if (cursor.row === buffer.lastRow && count <= 2) fail();
  join(editor, cursor.row, Math.min(buffer.lastRow, cursor.row + Math.max(1, count - 1)), key === 'J');
};

const addToNumber: Command = (editor, { key, count }) => {
  const { row, column } = editor.cursor;
  editor.buffer.startStep();
  const { from, to, text } = incremented(editor.line, column, key === 'ctrl-a' ? count : -count, editor.options) ?? fail();
  editor.cursor = editor.before(editor.buffer.replace({ row, column: from }, { row, column: to }, text));
};

export const CHANGES = keyTable<Command>([
  [['i'], insertAt(({ cursor }) => cursor)],
  [['a'], insertAt((editor) => editor.after(editor.cursor))],
  [['I'], insertAt(({ cursor, line }) => ({ row: cursor.row, column: indentOf(line).length }))],
  [['A'], insertAt(({ cursor, buffer }) => buffer.endOf(cursor.row))],
  [['gI'], insertAt(({ cursor }) => ({ row: cursor.row, column: 0 }))],
  [['gi'], insertAt(lastInsertPosition)],
  [
    ['o', 'O'],
    (editor, { key, count }) => insert(editor, { count, repeatsLines: true, prepare: (typing) => typing.openLine(key === 'O') }),
  ],
  [['R'], (editor, { count }) => insert(editor, { count, mode: 'replace' })],
  [['r'], replaceCharacters],
  [['~'], swapCharacters],
  [['p', 'P', 'gp', 'gP', ']p', '[p', ']P', '[P'], putRegister],
  [['J', 'gJ'], joinLines],
  [['ctrl-a', 'ctrl-x'], addToNumber],
]);
