/** Draws the text with its colors, line numbers and selection. */
import type { Row, Span } from '../terminal/screen.ts';
import type { Editor } from './editor.ts';
import { VimError } from './errors.ts';
import { layOut } from './layout.ts';
import { columnsIn, selectedRegion, type Region } from './region.ts';
import { matcherFor, type Found } from './search.ts';
import { statusRows } from './status.ts';
import { compare, type Position } from './text.ts';
import { bottomRow, followCursor, gutterWidth, heightOf, textColumns, textRows } from './viewport.ts';
import { yamlColors } from './yaml-colors.ts';

const STYLES = { special: '94', number: '33', selection: '30;47', match: '30;43', guide: '40', cursorLine: '4' };

/** Drawing state shared by all lines of one redraw. */
interface Frame {
  readonly selection: Region | undefined;
  readonly matches: ReadonlyMap<number, readonly Found[]>;
  /** The cells that 'cursorcolumn' and 'colorcolumn' shade. */
  readonly guides: readonly number[];
}

function visibleMatches(editor: Editor): Frame['matches'] {
  const { search, view, buffer } = editor;
  if (!editor.options.hlsearch || !search.isHighlighted) return new Map();
  try {
    const matcher = matcherFor(editor, search.source, { firstRow: view.top });
    return new Map(buffer.lines(view.top, bottomRow(editor) + 1).map((line, at) => [view.top + at, matcher(view.top + at, line)]));
  } catch (error) {
    if (!(error instanceof VimError)) throw error;
    search.isHighlighted = false;
    editor.show(error.message, 'error');
    return new Map();
  }
}

/** Returns the style of each highlighted column. The column after the text stands for the line break. */
function highlightsOf(editor: Editor, { selection, matches }: Frame, row: number): (string | undefined)[] {
  const styles = new Array<string | undefined>(editor.buffer.line(row).length + 1);
  for (const { start, end } of matches.get(row) ?? []) styles.fill(STYLES.match, start.column, end.row > row ? undefined : end.column);
  if (selection && row >= selection.start.row && row <= selection.end.row) {
    const [from, to] = columnsIn(editor, selection, row);
    const hasLineBreak = selection.shape === 'lines' || (!selection.block && row < selection.end.row);
    styles.fill(STYLES.selection, from, hasLineBreak ? to + 1 : to);
  }
  // Don't highlight the cursor's own cell, because the terminal's cursor would be invisible on the selection's color.
  if (editor.visual && !editor.currentMatch && row === editor.cursor.row) styles[editor.cursor.column] = undefined;
  return styles;
}

function gutterOf(editor: Editor, row: number): string {
  const { number, relativenumber } = editor.options;
  const width = gutterWidth(editor);
  const distance = Math.abs(row - editor.cursor.row);
  if (width === 0) return '';
  if (number && relativenumber && distance === 0) return String(row + 1).padEnd(width);
  return `${relativenumber ? distance : row + 1} `.padStart(width);
}

function merged(cells: readonly Span[]): Span[] {
  const spans: { text: string; style: string | undefined }[] = [];
  for (const { text, style } of cells) {
    const last = spans.at(-1);
    if (last && last.style === style) last.text += text;
    else spans.push({ text, style });
  }
  return spans;
}

/** Returns `height` screen rows of a line, starting at `firstCell`. */
function lineRows(editor: Editor, frame: Frame, row: number, firstCell: number, height: number): Row[] {
  const { buffer, options } = editor;
  const line = buffer.line(row);
  const width = textColumns(editor);
  const size = width * height;
  const colors = editor.features.syntax && /^(yaml|json)$/.test(options.syntax) ? yamlColors(buffer, row, options.syntax === 'json') : [];
  const highlights = highlightsOf(editor, frame, row);
  const underline = options.cursorline && row === editor.cursor.row && !editor.visual ? STYLES.cursorLine : undefined;
  const styleOf = (cell: number, color?: string): string | undefined =>
    [color, underline, frame.guides.includes(cell) && STYLES.guide].filter(Boolean).join(';') || undefined;
  const cells: Span[] = [];
  const end = layOut(line, options, width, (cell, text, column, isSpecial) => {
    const at = cell - firstCell;
    // Show `<` or `>` where the window's edge cuts a wide character in half.
    if (text === '' && (at === 0 || at === size)) cells[Math.max(0, at - 1)] = { text: at === 0 ? '<' : '>', style: STYLES.special };
    else if (at >= 0 && at < size)
      cells.push({ text, style: highlights[column] ?? styleOf(cell, isSpecial ? STYLES.special : colors[column]) });
  });
  if (highlights[line.length] && !options.list && end >= firstCell) cells.push({ text: ' ', style: highlights[line.length] });
  const paddedSize = underline ? size : Math.min(size, Math.max(...frame.guides) + 1 - firstCell);
  while (cells.length < paddedSize) cells.push({ text: ' ', style: styleOf(firstCell + cells.length) });
  const gutter = gutterOf(editor, row);
  return Array.from({ length: height }, (_, part) => [
    { text: part === 0 ? gutter : ' '.repeat(gutter.length), style: STYLES.number },
    ...merged(cells.slice(part * width, (part + 1) * width)),
  ]);
}

/** Returns the cell in which the terminal's cursor shows a position. */
function shownCell(editor: Editor, position: Position): number {
  let found: number | undefined;
  const end = layOut(editor.buffer.line(position.row), editor.options, textColumns(editor), (cell, text, column) => {
    if (column === position.column) found = text === '' ? cell - 1 : (found ?? cell);
  });
  return (found ?? end) + (compare(position, editor.cursor) === 0 ? editor.cursorCell - editor.cellOf(position) : 0);
}

export function draw(editor: Editor): Promise<void> {
  const { view, options, buffer, currentMatch } = editor;
  const { screen } = editor.environment;
  const focus = currentMatch?.start ?? editor.clamped(editor.cursor);
  followCursor(editor, focus.row);
  const [width, height] = [textColumns(editor), textRows(editor)];
  const cell = shownCell(editor, focus);
  if (options.wrap) view.left = 0;
  else if (cell < view.left || cell >= view.left + width) view.left = Math.max(0, cell - (width >> 1));
  const frame: Frame = {
    selection: currentMatch ? { shape: 'characters', ...currentMatch } : editor.visual && selectedRegion(editor),
    matches: visibleMatches(editor),
    guides: [...options.colorcolumn.split(',').map((column) => Number(column) - 1), options.cursorcolumn ? cell : -1],
  };
  const rows: Row[] = [];
  let cursor = { row: 0, column: 0 };
  for (let row = view.top; rows.length < height; row++) {
    if (row > buffer.lastRow) {
      rows.push([{ text: '~', style: STYLES.special }]);
      continue;
    }
    // A line taller than the window is scrolled so that the cursor stays visible.
    const firstCell = options.wrap && row === focus.row ? Math.max(0, Math.floor(cell / width) - height + 1) * width : view.left;
    if (row === focus.row)
      cursor = { row: rows.length + Math.floor((cell - firstCell) / width), column: gutterWidth(editor) + ((cell - firstCell) % width) };
    const [needed, room] = [heightOf(editor, row), height - rows.length];
    rows.push(...lineRows(editor, frame, row, firstCell, Math.min(needed, room)));
    if (needed > room && row !== focus.row) rows[height - 1] = [{ text: '@@@', style: STYLES.special }];
  }
  const status = statusRows(editor);
  const kept = rows.slice(Math.max(0, rows.length + status.rows.length - screen.rows));
  return screen.draw([...kept, ...status.rows], status.cursor ? { ...status.cursor, row: kept.length + status.cursor.row } : cursor);
}
