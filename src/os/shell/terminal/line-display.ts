/**
 * A line display keeps a prompt and its line on the screen up to date. It writes only from the first cell that has changed, and never
 * touches what was in the row before the prompt.
 */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import { caretNotation, TAB_COLUMNS, type Terminal } from '#host';
import { characterWidth } from '#stdlib';

interface Position {
  readonly row: number;
  readonly column: number;
}

/** The text to write at one screen position. Writing it leaves the cursor at the next cell. */
interface Cell extends Position {
  text: string;
}

interface Layout {
  /** The last cell is empty and marks the end. */
  readonly cells: readonly Cell[];
  readonly cursor: Position;
}

interface Content {
  readonly prompt: string;
  readonly text: string;
  readonly cursor: number;
}

const PROMPT_TOKEN = /\x1b\[[\d;?]*[A-Za-z]|\x1b\][^\x07]*\x07|\x1b\(B|[^]/gu;
const ERASE_ROW = '\x1b[K';
const ERASE_BELOW = '\x1b[J';
const LINE_BREAK = `${ERASE_ROW}\r\n`;

function layOut({ prompt, text, cursor }: Content, startColumn: number, columns: number): Layout {
  const cells: Cell[] = [];
  let [row, column] = [0, startColumn];
  let cursorCell: number | undefined;
  const put = (shown: string, width: number): void => {
    if (width === 0 && cells.length > 0) return void (cells.at(-1)!.text += shown);
    if (column > 0 && column + width > columns) {
      // Pad the row with a space, because this wide character doesn't fit into the last column.
      if (cursorCell === cells.length) cursorCell++;
      put(' ', 1);
    }
    cells.push({ row, column, text: shown });
    column += width;
    if (column >= columns || shown.endsWith('\n')) [row, column] = [row + 1, 0];
  };
  for (const [token] of prompt.matchAll(PROMPT_TOKEN)) put(token, token < ' ' ? 0 : characterWidth(token));
  let offset = 0;
  for (const character of text) {
    if (offset >= cursor) cursorCell ??= cells.length;
    offset += character.length;
    // Write a space before a line break in column 0. After a full row, the terminal doesn't wrap until it gets another character.
    if (character === '\n') put(column === 0 ? ` ${LINE_BREAK}` : LINE_BREAK, 1);
    else if (character === '\t') for (let left = TAB_COLUMNS - (column % TAB_COLUMNS); left > 0; left--) put(' ', 1);
    else for (const shown of caretNotation(character)) put(shown, characterWidth(shown));
  }
  cells.push({ row, column, text: '' });
  return { cells, cursor: cells.at(cursorCell ?? -1)! };
}

const step = (by: number, back: string, forward: string): string => (by === 0 ? '' : `\x1b[${Math.abs(by)}${by < 0 ? back : forward}`);

/** Draws the prompt and the line being edited. Its methods return terminal output for the caller to write. */
export class LineDisplay {
  #content: Content = { prompt: '', text: '', cursor: 0 };
  #shown: readonly Cell[] = [];
  #columns: number;
  #startColumn: number;
  #at: Position;
  /** The first row that is still on the screen. Earlier ones have scrolled off. */
  #topRow = 0;

  constructor(private readonly terminal: Pick<Terminal, 'columns' | 'rows' | 'cursorColumn'>) {
    this.#columns = terminal.columns;
    this.#startColumn = terminal.cursorColumn < terminal.columns ? terminal.cursorColumn : 0;
    this.#at = { row: 0, column: this.#startColumn };
  }

  update(content: Content): string {
    const { columns, rows } = this.terminal;
    this.#topRow = Math.max(this.#topRow, this.#at.row - rows + 1);
    let output = columns === this.#columns ? '' : this.#eraseAfterResize();
    const { cells, cursor } = layOut(content, this.#startColumn, columns);
    if (cursor.row < this.#topRow) output += this.#scrollBack(Math.max(0, Math.min(cursor.row, cells.at(-1)!.row - rows + 1)));
    // Cut off a line that is taller than the screen, so that the cursor stays visible.
    const visible = cells.filter(({ row }) => row < Math.max(this.#topRow + rows, cursor.row + Math.min(rows, 2)));
    const end = { ...visible.pop()!, text: '' };
    visible.push(end);
    const isUnchanged = ({ row, column, text }: Cell, old: Cell | undefined): boolean =>
      row < this.#topRow || (old?.text === text && old.row === row && old.column === column);
    const from = visible.findIndex((cell, index) => !isUnchanged(cell, this.#shown[index]));
    if (from >= 0) {
      const erase = from < this.#shown.length - 1 ? ERASE_BELOW : '';
      output += this.#moveTo(visible[from]!);
      for (const { text } of visible.slice(from)) output += text;
      output += end.column === 0 && end.row > 0 ? ` ${erase}\r` : erase;
      this.#at = end;
      this.#topRow = Math.max(this.#topRow, end.row - rows + 1);
    }
    this.#shown = visible;
    this.#content = content;
    return output + this.#moveTo(cursor);
  }

  /** Shows the whole line, and moves to the start of the row below it. */
  finish(content: Content): string {
    const output = this.update({ ...content, cursor: content.text.length });
    return output + (this.#at.column === 0 && this.#at.row > 0 ? ERASE_ROW : '\n');
  }

  #moveTo(target: Position): string {
    const { row, column } = this.#at;
    this.#at = target;
    return step(target.row - row, 'A', 'B') + step(target.column - column, 'D', 'C');
  }

  #scrollBack(topRow: number): string {
    const output = this.#moveTo({ row: this.#topRow, column: 0 }) + ERASE_BELOW;
    this.#at = { row: topRow, column: 0 };
    this.#topRow = topRow;
    this.#shown = [];
    return output;
  }

  /**
   * Returns the output that erases the line after a resize. It accounts for xterm.js rewrapping every line except the one with the cursor.
   */
  #eraseAfterResize(): string {
    const { columns } = this.terminal;
    const lineStart = this.#content.text.slice(0, this.#content.cursor).lastIndexOf('\n') + 1;
    const rowsAbove = (width: number): number =>
      lineStart === 0 ? 0 : layOut({ ...this.#content, cursor: lineStart }, this.#startColumn % width, width).cursor.row;
    const up = this.#at.row - rowsAbove(this.#columns) + rowsAbove(columns);
    const fits = this.#startColumn < columns;
    if (!fits) this.#startColumn = 0;
    this.#at = { row: 0, column: this.#startColumn };
    this.#columns = columns;
    this.#topRow = 0;
    this.#shown = [];
    return `\r${step(-up, 'A', 'B')}${fits ? step(this.#startColumn, 'D', 'C') : '\n'}${ERASE_BELOW}`;
  }
}
