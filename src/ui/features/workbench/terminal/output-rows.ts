/**
 * Tracks which rows of a terminal hold one command's output, and finds the cells of marked text in it. Lines are compared without their
 * whitespace, because the screen turns tabs into spaces and pads a row before a wide character.
 */
import type { IMarker, Terminal } from '@xterm/xterm';
import type { MarkMatch } from '../../../state/terminals/terminal-mark.ts';
import { linesOf } from './prompts.ts';

/** The most lines to cache. Above that, most of them have left the scrollback, so the cache is rebuilt from the rows that remain. */
const LINES_MAX = 12_000;

/** The rows of one line, from `from` up to `to`. */
export interface LineRows {
  readonly from: number;
  readonly to: number;
}

/** The cells of one row, from `start` up to `end`. */
export interface Cells {
  readonly row: number;
  readonly start: number;
  end: number;
}

const squeeze = (text: string): string => text.replace(/\s+/g, '');

/** Returns the cells that a mark's match covers, row by row. */
export function cellsOf({ buffer: { active } }: Terminal, { from, to }: LineRows, { text, start, end }: MarkMatch): Cells[] {
  const first = squeeze(text.slice(0, start)).length;
  const last = Math.max(first + 1, squeeze(text.slice(0, end)).length);
  const all: Cells[] = [];
  const cell = active.getNullCell();
  for (let [row, seen] = [from, 0]; row < to && seen < last; row++) {
    const line = active.getLine(row);
    for (let column = 0; seen < last && line?.getCell(column, cell); column++) {
      const { length } = cell.getChars().trim();
      seen += length;
      if (length === 0 || seen <= first) continue;
      if (all.at(-1)?.row !== row) all.push({ row, start: column, end: column });
      all.at(-1)!.end = column + cell.getWidth();
    }
  }
  return all;
}

export class OutputRows {
  isFinished = false;
  readonly #terminal: Terminal;
  readonly #start: IMarker | undefined;
  /** Marks the cursor's line at the last read. Cached rows are located relative to it, because rows shift as the scrollback overflows. */
  #end: IMarker | undefined;
  #lines: (LineRows & { readonly key: string })[] = [];
  readonly #lastByKey = new Map<string, LineRows>();
  /** The width at which the lines were read, or 0 if they have to be read again. */
  #columns = 0;
  /** The offset from a row in `#lines` to its row in the buffer. */
  #shift = 0;
  #lastLine: (LineRows & { readonly key: string }) | undefined;

  /** Create it when the command starts. */
  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    this.#start = this.#markCursorLine();
  }

  get firstRow(): number {
    return this.#terminal.buffer.active.type === 'normal' ? Math.max(0, this.#start?.line ?? 0) : 0;
  }

  get lastRow(): number {
    return this.#end?.line ?? -1;
  }

  finish(): void {
    this.#end?.dispose();
    this.#end = this.#markCursorLine();
    this.isFinished = true;
    this.#columns = 0;
  }

  dispose(): void {
    this.#start?.dispose();
    this.#end?.dispose();
  }

  /** Reads the rows that are new. Call it before `find`. */
  update(): void {
    const { cols, rows, buffer } = this.#terminal;
    const isAlternate = buffer.active.type === 'alternate';
    const readUpTo = isAlternate ? -1 : (this.#end?.line ?? -1);
    if (readUpTo < 0 || cols !== this.#columns || this.#lines.length > LINES_MAX) {
      this.#lines = [];
      this.#lastByKey.clear();
    }
    this.#columns = isAlternate ? 0 : cols;
    this.#lastLine = undefined;
    if (this.isFinished && readUpTo < 0) return;
    if (!this.isFinished) {
      this.#end?.dispose();
      this.#end = this.#markCursorLine();
    }
    let row = this.#lines.length > 0 ? readUpTo : this.firstRow;
    const shift = (this.#shift = row - (this.#lines.at(-1)?.to ?? 0));
    // Read to the last row if there's no end marker, as on the alternate screen, where `watch` draws.
    const endRow = this.#end?.line ?? rows - 1;
    while (row <= endRow) {
      const from = row++;
      while (row < buffer.active.length && buffer.active.getLine(row)?.isWrapped) row++;
      const line = { from: from - shift, to: row - shift, key: squeeze(linesOf(this.#terminal, from, row).join('')) };
      if (row > endRow) this.#lastLine = line;
      else {
        this.#lines.push(line);
        this.#lastByKey.set(line.key, line);
      }
    }
  }

  /** Returns the rows of the line that contains a match, unless that line has been cleared or has left the scrollback. */
  find({ line, text }: MarkMatch): LineRows | undefined {
    const key = squeeze(text);
    // Match the last line by prefix, because output without a final newline shares its line with the next prompt.
    const last = this.#lastLine?.key.startsWith(key) ? this.#lastLine : undefined;
    const exact = line === this.#lines.length ? last : this.#lines[line]?.key === key ? this.#lines[line] : undefined;
    const rows = exact ?? this.#lastByKey.get(key) ?? last;
    return rows && rows.from + this.#shift >= 0 ? { from: rows.from + this.#shift, to: rows.to + this.#shift } : undefined;
  }

  /** Puts a marker on the first row of the cursor's line. Only that row is sure to survive rewrapping. */
  #markCursorLine(): IMarker | undefined {
    const { active } = this.#terminal.buffer;
    if (active.type === 'alternate') return undefined;
    const cursorRow = active.baseY + active.cursorY;
    let row = cursorRow;
    while (row > 0 && active.getLine(row)?.isWrapped) row--;
    return this.#terminal.registerMarker(row - cursorRow);
  }
}
