/** Starts, changes and ends a selection in Visual mode. */
import type { Change, Editor } from './editor.ts';
import { fail } from './errors.ts';
import type { Target } from './motions.ts';
import { selectedRegion } from './region.ts';
import { Scanner } from './scanner.ts';
import { compare, ordered, type Shape } from './text.ts';

type Size = NonNullable<Change['selection']>;

export function endVisual(editor: Editor): void {
  const { visual, cursor, wantedCell } = editor;
  editor.visual = undefined;
  if (!visual || visual.repeatedCells) return;
  editor.buffer.marks.set('<', visual.anchor).set('>', cursor);
  editor.lastVisual = { shape: visual.shape, wantedCell };
}

export function toggleVisual(editor: Editor, shape: Shape, count: number): void {
  const { visual, cursor } = editor;
  if (visual?.shape === shape) return endVisual(editor);
  editor.wantedCell ??= editor.cursorCell;
  editor.visual = { shape, anchor: visual?.anchor ?? cursor };
  editor.messages = [];
  if (visual || count === 1) return;
  if (shape === 'lines') editor.goToRow(cursor.row + count - 1);
  else editor.cursor = editor.atCell(cursor.row, editor.cursorCell + count - 1);
}

export function reselect(editor: Editor): void {
  const { shape, wantedCell } = editor.lastVisual ?? fail();
  const [anchor, cursor] = [editor.buffer.marks.get('<')!, editor.buffer.marks.get('>')!];
  if (anchor.row > editor.buffer.lastRow) fail();
  endVisual(editor);
  editor.visual = { shape, anchor: { row: anchor.row, column: Math.min(anchor.column, editor.buffer.line(anchor.row).length) } };
  editor.cursor = cursor;
  editor.wantedCell = wantedCell;
  editor.messages = [];
}

/** Moves the cursor to the selection's other end, for `o`. In a block, `O` moves it to the other corner of the same row. */
export function swapEnds(editor: Editor, staysInRow: boolean): void {
  const { shape, anchor } = editor.visual!;
  const { cursor } = editor;
  const isSideways = staysInRow && shape === 'block';
  editor.visual = { shape, anchor: isSideways ? editor.atCell(anchor.row, editor.cellOf(cursor)) : cursor };
  editor.cursor = isSideways ? editor.atCell(cursor.row, editor.cellOf(anchor)) : anchor;
}

export function selectObject(editor: Editor, { from = editor.cursor, to, reach }: Target): void {
  const scanner = new Scanner(editor.buffer, to);
  if (reach === 'exclusive' && compare(from, to) <= 0) scanner.step(-1);
  editor.visual = { shape: reach === 'lines' ? 'lines' : editor.visual?.shape === 'block' ? 'block' : 'characters', anchor: from };
  editor.cursor = scanner.position;
}

export function selectionSize(editor: Editor): Size {
  const { shape, anchor } = editor.visual!;
  const [start, end] = ordered(anchor, editor.cursor);
  const rows = end.row - start.row + 1;
  if (editor.wantedCell === Infinity) return { shape, rows, cells: Infinity };
  const { block } = selectedRegion(editor);
  return { shape, rows, cells: block ? block.right - block.left : editor.cellAfter(end) - (rows === 1 ? editor.cellOf(start) : 0) };
}

/** Selects as much text from the cursor as an earlier selection had. */
export function selectSize(editor: Editor, { shape, rows, cells }: Size): void {
  const { cursor, buffer } = editor;
  const left = shape === 'block' || rows === 1 ? editor.cellOf(cursor) : 0;
  editor.visual = { shape, anchor: cursor, repeatedCells: cells };
  if (shape !== 'block' || editor.wantedCell !== Infinity) editor.wantedCell = left + cells - 1;
  editor.goToRow(Math.min(buffer.lastRow, cursor.row + rows - 1));
}
