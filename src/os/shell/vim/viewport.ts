/** Decides which lines the window shows, and scrolls it. */
import type { Editor } from './editor.ts';
import { fail } from './errors.ts';
import { layOut } from './layout.ts';
import { clamp, type Direction } from './text.ts';

export const textRows = ({ environment, options }: Editor): number =>
  Math.max(1, environment.screen.rows - (options.laststatus >= 2 ? 2 : 1));

export const gutterWidth = ({ options, buffer }: Editor): number =>
  options.number ? Math.max(4, String(buffer.lastRow + 1).length + 1) : options.relativenumber ? 4 : 0;

export const textColumns = (editor: Editor): number => Math.max(2, editor.environment.screen.columns - gutterWidth(editor));

const marginOf = (editor: Editor): number => Math.min(editor.options.scrolloff, (textRows(editor) - 1) >> 1);

/** Returns how many screen rows a line takes. For a very long line, counting stops at about twice the window's height. */
export function heightOf(editor: Editor, row: number): number {
  const { options, cursor } = editor;
  if (!options.wrap) return 1;
  const width = textColumns(editor);
  const line = editor.buffer.line(row).slice(0, 2 * width * (textRows(editor) + 1));
  const hasEndCell = row === cursor.row && cursor.column >= line.length;
  return Math.max(1, Math.ceil((layOut(line, options, width) + (hasEndCell && !options.list ? 1 : 0)) / width));
}

/** Returns the farthest line from `row` such that the whole range, including both ends, fits in `rows` screen rows. */
function farthestFitting(editor: Editor, row: number, direction: Direction, rows: number): number {
  let room = rows - heightOf(editor, row);
  while (row + direction >= 0 && row + direction <= editor.buffer.lastRow && (room -= heightOf(editor, row + direction)) >= 0)
    row += direction;
  return row;
}

export const bottomRow = (editor: Editor): number => farthestFitting(editor, editor.view.top, 1, textRows(editor));
const topFor = (editor: Editor, bottom: number): number => farthestFitting(editor, bottom, -1, textRows(editor));

/** Returns the line that is 'scrolloff' screen rows away. */
const beyondMargin = (editor: Editor, row: number, direction: Direction): number =>
  farthestFitting(editor, row, direction, heightOf(editor, row) + marginOf(editor));

/** Returns the first and the last line that the cursor can be in without scrolling. */
export function cursorRows(editor: Editor): [number, number] {
  const [top, bottom] = [editor.view.top, bottomRow(editor)];
  return [top === 0 ? 0 : beyondMargin(editor, top, 1), bottom === editor.buffer.lastRow ? bottom : beyondMargin(editor, bottom, -1)];
}

const topForMiddle = (editor: Editor, row: number): number =>
  farthestFitting(editor, row, -1, (textRows(editor) + heightOf(editor, row)) >> 1);

/** Scrolls as little as possible to show a row, or centers it if it's far away. */
export function followCursor(editor: Editor, row = editor.cursor.row): void {
  const { view, buffer } = editor;
  const half = textRows(editor) >> 1;
  const highest = beyondMargin(editor, row, -1);
  const lowest = Math.min(row, topFor(editor, beyondMargin(editor, row, 1)));
  const isFar = view.top - highest >= Math.max(2, half - 1) || lowest - view.top > half + 1;
  view.top = clamp(isFar ? Math.min(topForMiddle(editor, row), topFor(editor, buffer.lastRow)) : view.top, lowest, highest);
}

export function placeCursorRow(editor: Editor, place: 'top' | 'middle' | 'bottom'): void {
  const { row } = editor.cursor;
  editor.view.top =
    place === 'top'
      ? beyondMargin(editor, row, -1)
      : place === 'middle'
        ? topForMiddle(editor, row)
        : topFor(editor, beyondMargin(editor, row, 1));
}

export function scrollLines(editor: Editor, distance: number): void {
  editor.view.top = clamp(editor.view.top + distance, 0, editor.buffer.lastRow);
  editor.goToRow(clamp(editor.cursor.row, ...cursorRows(editor)));
}

export function scrollHalfPage(editor: Editor, direction: Direction, count: number | undefined): void {
  const { view, buffer, cursor } = editor;
  if (cursor.row === (direction > 0 ? buffer.lastRow : 0)) fail();
  view.halfPage = count ?? view.halfPage;
  const distance = direction * clamp(view.halfPage || textRows(editor) >> 1, 1, textRows(editor));
  view.top = clamp(view.top + distance, 0, Math.max(view.top, topFor(editor, buffer.lastRow)));
  editor.goToLine(clamp(cursor.row + distance, ...cursorRows(editor)));
}

/** Scrolls by whole pages, keeping two lines of the old page visible. */
export function scrollPages(editor: Editor, direction: Direction, count: number): void {
  const { view, buffer } = editor;
  const edge = direction > 0 ? buffer.lastRow : 0;
  if (view.top === edge) fail();
  let { row } = editor.cursor;
  for (let done = 0; done < count && view.top !== edge; done++) {
    const bottom = bottomRow(editor);
    if (direction > 0) row = view.top = bottom === edge ? edge : Math.max(view.top + 1, bottom - 1);
    else {
      row = view.top + 2 > buffer.lastRow ? view.top - (view.top === buffer.lastRow ? 1 : 0) : view.top + 1;
      view.top = Math.min(view.top - 1, topFor(editor, row));
    }
  }
  editor.goToLine(clamp(row, ...cursorRows(editor)));
}
