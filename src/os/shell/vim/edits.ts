/** Edits of a region that Normal mode and the Ex commands share. */
import type { Editor } from './editor.ts';
import { fail } from './errors.ts';
import { shiftedWidth, whitespace, withIndent } from './indent.ts';
import { shiftWidth } from './options.ts';
import { columnsIn, contentOf, cutAtCells, rowsOf, type Region } from './region.ts';
import type { Register } from './registers.ts';
import { blanksBefore, cellOf, checkSize, compare, counted, indentOf, repeat, spaces, withoutIndent, type Position } from './text.ts';

/** The most lines that a command can change without a message such as "3 fewer lines" (Vim's 'report'). */
export const REPORT_LINES = 2;

export function reportLines(editor: Editor, count: number, what: string): void {
  if (count > REPORT_LINES && !editor.buffer.flagged) editor.show(`${count} ${what}`);
}

export const reportGrowth = (editor: Editor, growth: number): void =>
  reportLines(editor, Math.abs(growth), growth > 0 ? 'more lines' : 'fewer lines');

export function markChange({ buffer }: Editor, start: Position, end: Position): void {
  buffer.marks.set('[', start).set(']', end);
}

export function yank(editor: Editor, region: Region, register: string | undefined): void {
  editor.registers.storeYanked(register, contentOf(editor, region));
  markChange(editor, region.start, editor.before(region.end));
  reportLines(editor, region.end.row - region.start.row + 1, 'lines yanked');
}

export function remove(editor: Editor, region: Region, register: string | undefined): void {
  const { buffer } = editor;
  const { shape, start, end, block } = region;
  const { lastRow } = buffer;
  if (buffer.isEmpty) return;
  if (shape === 'characters' && compare(start, end) === 0) return buffer.startStep();
  editor.registers.storeDeleted(register, contentOf(editor, region), region.isJump);
  if (block) {
    editor.cursor = { row: start.row, column: cutAtCells(editor, start.row, block.left).before.length };
    for (const row of rowsOf(region)) {
      const { before, after } = cutAtCells(editor, row, block.left, block.right);
      buffer.setLine(row, before + after);
    }
  } else if (shape === 'lines') {
    buffer.splice(start.row, end.row - start.row + 1, []);
    editor.goToLine(start.row);
  } else editor.cursor = buffer.replace(start, end, '');
  markChange(editor, start, start);
  if (buffer.isEmpty) editor.show('--No lines in buffer--');
  else reportGrowth(editor, buffer.lastRow - lastRow);
}

function shiftedInBlock(editor: Editor, row: number, left: number, levels: number): string {
  const { options } = editor;
  const { before, after, width } = cutAtCells(editor, row, left);
  if (width < left) return before;
  const textCell = cellOf(before + after, before.length + indentOf(after).length, options.tabstop);
  const target = Math.max(left, textCell + levels * shiftWidth(options));
  if (levels < 0) return cutAtCells(editor, row, target).before + withoutIndent(after);
  const kept = blanksBefore(before, before.length);
  return before.slice(0, kept) + whitespace(cellOf(before, kept, options.tabstop), target, options) + withoutIndent(after);
}

export function shift(editor: Editor, region: Region, levels: number): void {
  const { buffer, options } = editor;
  const rows = rowsOf(region);
  buffer.startStep();
  for (const row of rows) {
    const line = buffer.line(row);
    if (line === '' || (options.smartindent && line.startsWith('#') && !region.block)) continue;
    buffer.setLine(
      row,
      region.block
        ? shiftedInBlock(editor, row, region.block.left, levels)
        : withIndent(line, shiftedWidth(line, levels, options), options),
    );
  }
  if (!region.block) editor.goToLine(region.start.row);
  markChange(editor, region.start, buffer.endOf(region.end.row));
  reportLines(editor, rows.length, `lines ${levels > 0 ? '>' : '<'}ed ${counted(Math.abs(levels), 'time')}`);
}

/** Converts the region's text in each row. */
export function convert(editor: Editor, region: Region, conversion: (text: string) => string): void {
  editor.buffer.startStep();
  for (const row of rowsOf(region)) {
    const [from, to] = columnsIn(editor, region, row);
    if (from < to) editor.buffer.replace({ row, column: from }, { row, column: to }, conversion(editor.buffer.line(row).slice(from, to)));
  }
}

export const swapCase = (text: string): string =>
  text.replace(/[^\P{L}ß]/gu, (letter) => (letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase()));

export function join(editor: Editor, first: number, last: number, addsSpaces: boolean): void {
  const { buffer } = editor;
  let text = buffer.line(first);
  let previous = text;
  let column = 0;
  const marks = [...buffer.marks];
  const moved = new Map<string, Position>();
  for (let row = first + 1; row <= last; row++) {
    const line = buffer.line(row);
    const part = addsSpaces ? withoutIndent(line) : line;
    column = text.length;
    if (addsSpaces && part && text && !part.startsWith(')') && !previous.endsWith('\t'))
      text += (previous.endsWith(' ') ? '' : ' ') + (editor.options.joinspaces && /[.?!] ?$/.test(previous) ? ' ' : '');
    text += previous = part;
    for (const [name, mark] of marks)
      if (mark.row === row) moved.set(name, { row: first, column: Math.max(column, text.length - line.length + mark.column) });
  }
  buffer.splice(first, last - first + 1, [text]);
  for (const [name, mark] of moved) buffer.marks.set(name, mark);
  editor.cursor = { row: first, column };
}

function putBlock(editor: Editor, { lines, width = 0 }: Register, at: Position, count: number): Position {
  const { buffer } = editor;
  const left = editor.cellOf(at);
  let end = at;
  for (const [index, text] of lines.entries()) {
    const row = at.row + index;
    if (row > buffer.lastRow) buffer.splice(row, 0, ['']);
    const cut = cutAtCells(editor, row, left);
    const padded = text + spaces(width - cellOf(text, text.length, editor.options.tabstop));
    const head = cut.before + spaces(left - cut.width) + repeat(padded, count - 1) + (cut.after ? padded : text);
    buffer.setLine(row, head + cut.after);
    end = { row, column: head.length };
  }
  return end;
}

/** Inserts a register at a position, or whole lines above its row. Returns the position after the new text. */
export function put(editor: Editor, register: Register, at: Position, count = 1): Position {
  const { buffer } = editor;
  const { shape, lines } = register;
  const text = lines.join('\n');
  if (shape === 'lines') {
    const added = lines.length * count;
    checkSize(text.length * count, added);
    buffer.splice(at.row, 0, new Array<readonly string[]>(count).fill(lines).flat());
    editor.goToLine(at.row);
    markChange(editor, { row: at.row, column: 0 }, editor.before(buffer.endOf(at.row + added - 1)));
    reportGrowth(editor, added);
    return { row: at.row + added, column: 0 };
  }
  if (text === '') return editor.cursor;
  const end = shape === 'block' ? putBlock(editor, register, at, count) : buffer.replace(at, at, repeat(text, count));
  editor.cursor = shape === 'characters' && lines.length === 1 ? editor.before(end) : at;
  markChange(editor, at, editor.before(end));
  return end;
}

export function undo(editor: Editor, direction: 'undo' | 'redo', count: number): void {
  const { buffer } = editor;
  const { lastRow } = buffer;
  editor.wantedCell = undefined;
  for (let done = 0; done < count; done++) {
    if (buffer.undoOrRedo(direction)) continue;
    editor.show(`Already at ${direction === 'undo' ? 'oldest' : 'newest'} change`);
    fail();
  }
  const growth = buffer.lastRow - lastRow;
  editor.show(
    growth === 0
      ? counted(count, 'change')
      : growth === -1
        ? '1 line less'
        : counted(Math.abs(growth), growth > 0 ? 'more line' : 'fewer line'),
  );
}
