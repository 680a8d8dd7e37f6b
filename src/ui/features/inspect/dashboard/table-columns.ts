/** Chooses a table's columns and their widths. It measures all rows, so that the columns don't shift during scrolling. */
import type { Column, TableRow } from './table-rows.ts';

export interface PlacedColumn extends Column {
  /** The index in a row's cells, or -1 for the Namespace column, which the dashboard adds. */
  readonly index: number;
  readonly widthPx: number;
  readonly isShown: boolean;
}

interface ColumnOptions {
  readonly availablePx: number;
  readonly hasNamespaces: boolean;
  /** Shows all columns, even if they don't fit. */
  readonly isWide: boolean;
  readonly chosen: Readonly<Record<string, boolean>>;
}

const [LETTER_PX, PADDING_PX, LETTERS_MAX] = [7.3, 20, 48];
/** When space runs out, these columns are hidden last. The first column is never hidden. */
const NEEDED = ['Status', 'Message', 'Object', 'Reason', 'Type', 'Ready', 'Namespace', 'Age'];
/**
 * Columns that are never hidden, because a list would be misleading without them. To fit them, the name column shrinks, and then the table
 * scrolls.
 */
const ALWAYS = ['Status', 'Ready', 'Namespace'];
const NAME_MIN_PX = 110;
/** The maximum fraction of the table's width for these columns, which leaves room for an Event's message. */
const SHARES: Readonly<Record<string, number>> = { Object: 0.23, Reason: 0.16 };
/** The `-o wide` columns that are shown whenever they fit. */
const SHOWN_IF_ROOM = ['Node', 'IP', 'Internal-IP', 'Images'];

const rankOf = ({ name, index }: { name: string; index: number }): number =>
  index === 0 ? -1 : NEEDED.includes(name) ? NEEDED.indexOf(name) : NEEDED.length + 1 + SHOWN_IF_ROOM.indexOf(name);

/** Returns every column in display order, with its width and visibility. */
export function layOutColumns(columns: readonly Column[], rows: readonly TableRow[], options: ColumnOptions): readonly PlacedColumn[] {
  const { availablePx, hasNamespaces, isWide, chosen } = options;
  const all = columns.map((column, index) => ({ ...column, index, widthPx: 0, isShown: false }));
  if (hasNamespaces) all.splice(1, 0, { name: 'Namespace', type: 'string', priority: 0, index: -1, widthPx: 0, isShown: false });
  let leftPx = availablePx;
  for (const column of [...all].sort((a, b) => rankOf(a) - rankOf(b))) {
    const { name, index, priority } = column;
    const longest = rows.reduce(
      (most, { cells, metadata }) => Math.max(most, String(index < 0 ? metadata.namespace : cells[index]).length),
      0,
    );
    // Add room for the heading's sort arrow, and for the two icons of a Status cell.
    const letters = Math.min(LETTERS_MAX, Math.max(name.length + 2, longest + (name === 'Status' ? 4 : 0)));
    const mostPx = isWide ? Infinity : availablePx * (index === 0 ? 0.6 : (SHARES[name] ?? 0.4));
    column.widthPx = Math.floor(Math.min(letters * LETTER_PX + PADDING_PX, mostPx));
    const fits = (priority === 0 || SHOWN_IF_ROOM.includes(name)) && column.widthPx <= leftPx;
    column.isShown = index === 0 || (chosen[name] ?? (isWide || fits || ALWAYS.includes(name)));
    if (column.isShown) leftPx -= column.widthPx;
  }
  if (all[0] && leftPx < 0 && !isWide) all[0].widthPx = Math.max(Math.min(NAME_MIN_PX, all[0].widthPx), all[0].widthPx + leftPx);
  return all;
}
