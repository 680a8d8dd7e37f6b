/**
 * Saves a terminal's output as rows of colored text, so that a screen of any size can show it after a resume. Raw output wouldn't work: its
 * cursor movements depend on the old size, and its other escape sequences would take effect again. The output of full-screen programs and
 * the current prompt aren't saved.
 */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import { TAB_COLUMNS, type TerminalSize } from '#host';
import { characterWidth } from '#stdlib';

const ROWS_MAX = 500;
const ROWS_PER_PIECE = 20;
/** The maximum number of characters to save. After a flood of output, only this many of the latest characters are interpreted. */
const LENGTH_MAX = 100_000;
/** The maximum length of a cell's text, of its style, and of an unfinished escape sequence. */
const CELL_LENGTH_MAX = 64;
const TOKEN = /\x1b\[([0-?]*)[ -/]*([@-~])|\x1b[\]P^_X][^\x07\x1b]*\x07?|\x1b[ -/]*[0-~]|[^]/gu;
const UNFINISHED = /\x1b(?:\[[0-?]*[ -/]*|[\]P^_X][^\x07\x1b]*|[ -/]*)$/;
const PLAIN = '\x1b[0m';

interface Row {
  /** The row's cells. A wide character takes two, and the second has an empty text. */
  readonly cells: ({ readonly text: string; readonly style: string } | undefined)[];
  /** Whether the line continues in the next row. */
  wraps?: boolean;
  rendered?: string | undefined;
}

function render(cells: Row['cells']): string {
  let [output, current] = ['', ''];
  for (const cell of cells) {
    const { text = ' ', style = '' } = cell ?? {};
    output += style === current ? text : (current && PLAIN) + style + text;
    current = style;
  }
  return output + (current && PLAIN);
}

export class Scrollback {
  #rows: Row[] = [{ cells: [] }];
  #droppedPieces = 0;
  #row = 0;
  #column = 0;
  #style = '';
  #isFullScreen = false;
  /** The start of the prompt that's currently waiting for input. */
  #prompt: { readonly row: Row; readonly column: number } | undefined;
  /** Output that hasn't been interpreted yet. Interpreting is put off until it's needed, so that it doesn't slow down the terminal. */
  #unread = '';

  /** Call `flush` before `size` changes. */
  constructor(private readonly size: TerminalSize) {}

  write(output: string): void {
    this.#unread += output;
    if (this.#unread.length > 2 * LENGTH_MAX) this.#skipFlood();
  }

  #skipFlood(): void {
    const lineStart = this.#unread.indexOf('\n', this.#unread.length - LENGTH_MAX) + 1;
    // Skip the older part of a flood of output, which would scroll away anyway. That isn't safe if a full-screen program is involved.
    if (lineStart === 0 || this.#isFullScreen || this.#unread.includes('\x1b[?1049')) return this.flush();
    this.#reset();
    this.#prompt = undefined;
    this.#unread = this.#unread.slice(lineStart);
  }

  flush(): void {
    const text = this.#unread;
    const end = text.length - (UNFINISHED.exec(text)?.[0].length ?? 0);
    this.#unread = text.slice(end, end + CELL_LENGTH_MAX);
    for (const [token, parameters = '', command] of text.slice(0, end).matchAll(TOKEN)) {
      if (token === '\x1bc') this.#reset();
      else if (parameters === '?1049') this.#isFullScreen = command === 'h';
      else if (this.#isFullScreen) continue;
      else if (command) this.#control(command, parameters);
      else if (token === '\n') this.#moveTo(this.#row + 1, this.#column);
      else if (token === '\r') this.#column = 0;
      else if (token === '\b') this.#control('D', '');
      else if (token === '\t') this.#moveTo(this.#row, this.#column + TAB_COLUMNS - (this.#column % TAB_COLUMNS));
      else if (token >= ' ' && (token < '\x7f' || token > '\x9f')) this.#put(token);
    }
  }

  /** Returns the saved text as numbered chunks of whole lines. Chunks keep their numbers, so new output changes only the last ones. */
  pieces(): [key: string, text: string][] {
    this.flush();
    const rows = this.#rows.map((row) => (row.rendered ??= render(row.cells)) + (row.wraps ? '' : '\r\n'));
    if (this.#prompt) {
      const { row, column } = this.#prompt;
      let start = this.#row;
      while (this.#rows[start] !== row && this.#rows[start - 1]?.wraps) start--;
      rows.splice(start, Infinity, `${this.#rows[start] === row ? render(row.cells.slice(0, column)) : ''}\r\n`);
    }
    if (rows.at(-1) === '\r\n') rows.pop();
    const pieces: [string, string][] = [];
    for (let index = Math.ceil(rows.length / ROWS_PER_PIECE) - 1, length = 0; index >= 0; index--) {
      const text = rows.slice(index * ROWS_PER_PIECE, (index + 1) * ROWS_PER_PIECE).join('');
      if ((length += text.length) > LENGTH_MAX) break;
      pieces.unshift([String(this.#droppedPieces + index), text]);
    }
    return pieces;
  }

  #reset(): void {
    [this.#rows, this.#row, this.#column, this.#style, this.#isFullScreen] = [[{ cells: [] }], 0, 0, '', false];
  }

  /** Returns the cursor's row for modification, and clears its cached rendering. */
  #edit(): Row {
    const row = this.#rows[this.#row]!;
    row.rendered = undefined;
    return row;
  }

  #moveTo(row: number, column: number): void {
    [this.#row, this.#column] = [row, Math.max(0, Math.min(this.size.columns - 1, column))];
    while (this.#rows.length <= row) this.#rows.push({ cells: [] });
    if (row < ROWS_MAX + ROWS_PER_PIECE) return;
    this.#rows.splice(0, ROWS_PER_PIECE);
    this.#row -= ROWS_PER_PIECE;
    this.#droppedPieces++;
  }

  #put(text: string): void {
    const width = characterWidth(text);
    if (this.#column + width > this.size.columns) {
      this.#edit().wraps = true;
      this.#moveTo(this.#row + 1, 0);
    }
    const { cells } = this.#edit();
    const before = cells[this.#column - 1];
    if (width > 0) cells[this.#column++] = { text, style: this.#style };
    else if (before && before.text.length < CELL_LENGTH_MAX) cells[this.#column - 1] = { ...before, text: before.text + text };
    if (width > 1) cells[this.#column++] = { text: '', style: this.#style };
  }

  #control(command: string, parameters: string): void {
    if (parameters === '?2004') this.#prompt = command === 'h' ? { row: this.#edit(), column: this.#column } : undefined;
    if (!/^[\d;:]*$/.test(parameters)) return;
    if (command === 'm') return this.#setStyle(parameters);
    if (command === 'J' || command === 'K') return this.#erase(command, Number(parameters));
    const [first = 1, second = 1] = parameters.split(';').map((number) => Number(number) || 1);
    const top = Math.max(0, this.#rows.length - this.size.rows);
    const [row, column] = [this.#row, Math.min(this.#column, this.size.columns - 1)];
    const target = {
      A: [row - first, column],
      B: [row + first, column],
      C: [row, column + first],
      D: [row, column - first],
      G: [row, first - 1],
      H: [top + first - 1, second - 1],
    }[command];
    if (target) this.#moveTo(Math.max(top, Math.min(top + this.size.rows - 1, target[0]!)), target[1]!);
  }

  #setStyle(parameters: string): void {
    const style = /^0*$/.test(parameters) ? '' : `${this.#style}\x1b[${parameters}m`;
    this.#style = style.slice(-CELL_LENGTH_MAX).replace(/^[^\x1b]+/, '');
  }

  /** Erases in the screen (`J`) or the line (`K`). Mode 0 erases after the cursor, mode 1 before it, and any other mode everything. */
  #erase(command: 'J' | 'K', mode: number): void {
    if (command === 'J' && mode > 1) return this.#reset();
    const row = this.#edit();
    if (mode === 1) return void row.cells.fill(undefined, 0, this.#column + 1);
    row.cells.splice(mode === 0 ? this.#column : 0);
    row.wraps = false;
    if (command === 'J') this.#rows.splice(this.#row + 1);
  }
}
