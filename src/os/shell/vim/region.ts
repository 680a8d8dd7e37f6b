/** A region is the text that an operator works on. It comes from a motion, a selection or a range of lines. */
import type { Editor } from './editor.ts';
import type { Target } from './motions.ts';
import type { Register } from './registers.ts';
import { cellOf, columnOf, indentOf, nextColumn, ordered, spaces, withoutIndent, type Position, type Shape } from './text.ts';

export interface Region {
  readonly shape: Shape;
  readonly start: Position;
  /** The exclusive end. Its row belongs to the region, but the character at its column doesn't. */
  readonly end: Position;
  /** A block covers the cells from `left` up to `right`. After `$`, it reaches the end of each line. */
  readonly block?: { readonly left: number; readonly right: number; readonly isRagged: boolean };
  readonly isJump?: boolean | undefined;
}

export const rowsOf = ({ start, end }: Region): number[] => Array.from({ length: end.row - start.row + 1 }, (_, at) => start.row + at);

export const linesRegion = ({ buffer }: Editor, first: number, last: number): Region => ({
  shape: 'lines',
  start: buffer.firstNonBlank(first),
  end: buffer.endOf(last),
});

export function motionRegion(editor: Editor, { from = editor.cursor, to, reach, isJump }: Target, operator: string): Region {
  const { buffer } = editor;
  const [start, last] = ordered(from, to);
  const startsLine = start.column <= indentOf(buffer.line(start.row)).length;
  let end = reach === 'inclusive' ? editor.after(last) : last;
  let isLines = reach === 'lines';
  // Vim's help describes these two rules under "exclusive-linewise" and "d-special".
  if (reach === 'exclusive' && end.column === 0 && end.row > start.row) [end, isLines] = [buffer.endOf(end.row - 1), startsLine];
  isLines ||= operator === 'd' && end.row > start.row && startsLine && withoutIndent(buffer.line(end.row).slice(end.column)) === '';
  // Copy a quirk of Vim: after an empty motion in the first column, a case operator such as `gU` still changes the whole line, or in the
  // first line its first character.
  if (operator.startsWith('g') && end.row === start.row && end.column === 0) end = end.row > 0 ? buffer.endOf(end.row) : editor.after(end);
  return { shape: isLines ? 'lines' : 'characters', start, end, isJump };
}

/**
 * Returns the selection as a region. If it extends past the end of a line, it includes the line break, unless `takesLineBreak` is false.
 */
export function selectedRegion(editor: Editor, takesLineBreak = true): Region {
  const { buffer, cursor } = editor;
  const { shape, anchor, repeatedCells } = editor.visual!;
  const [start, last] = ordered(shape === 'lines' && !repeatedCells ? { row: anchor.row, column: 0 } : anchor, cursor);
  if (shape !== 'block') {
    const hasLineBreak =
      takesLineBreak && shape === 'characters' && last.column >= buffer.line(last.row).length && last.row < buffer.lastRow;
    return { shape, start, end: hasLineBreak ? { row: last.row + 1, column: 0 } : editor.after(last) };
  }
  const isRagged = editor.wantedCell === Infinity;
  const left = repeatedCells ? editor.cellOf(anchor) : Math.min(editor.cellOf(start), editor.cellOf(last));
  const edges = isRagged ? rowsOf({ shape, start, end: last }).map((row) => buffer.endOf(row)) : [start, last];
  const right = repeatedCells && !isRagged ? left + repeatedCells : edges.reduce((most, edge) => Math.max(most, editor.cellAfter(edge)), 0);
  return { shape, start: editor.atCell(start.row, left), end: last, block: { left, right, isRagged } };
}

/** Cuts a line at two cells. A tab or a wide character across a cut turns into spaces. */
export function cutAtCells(
  { buffer, options: { tabstop } }: Editor,
  row: number,
  left: number,
  right = left,
): { before: string; inside: string; after: string; width: number } {
  let line = buffer.line(row);
  for (const cell of [left, right]) {
    const column = columnOf(line, cell, tabstop);
    const next = nextColumn(line, column);
    const first = cellOf(line, column, tabstop);
    if (first < cell) line = line.slice(0, column) + spaces(cellOf(line, next, tabstop) - first) + line.slice(next);
  }
  const [from, to] = [columnOf(line, left, tabstop), columnOf(line, right, tabstop)];
  return { before: line.slice(0, from), inside: line.slice(from, to), after: line.slice(to), width: cellOf(line, line.length, tabstop) };
}

/** Returns the columns that a region covers in one of its rows. */
export function columnsIn({ buffer, options }: Editor, { shape, start, end, block }: Region, row: number): [from: number, to: number] {
  const line = buffer.line(row);
  if (block) return [columnOf(line, block.left, options.tabstop), columnOf(line, block.right, options.tabstop)];
  return shape === 'lines' ? [0, line.length] : [row === start.row ? start.column : 0, row === end.row ? end.column : line.length];
}

export function contentOf(editor: Editor, region: Region): Register {
  const { shape, start, end, block } = region;
  if (!block) return { shape, lines: shape === 'lines' ? editor.buffer.lines(start.row, end.row) : editor.buffer.between(start, end) };
  const lines = rowsOf(region).map((row) => {
    const { inside, width } = cutAtCells(editor, row, block.left, block.right);
    return width < block.left ? spaces(block.right - block.left) : inside;
  });
  return { shape, lines, width: block.right - block.left - (block.isRagged ? 1 : 0) };
}
