/** Tracks the cursor position from a terminal's output, so that a prompt knows its column without asking the terminal emulator. */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import { characterWidth } from '#stdlib';

export const TAB_COLUMNS = 8;
const SEQUENCE_LENGTH_MAX = 65_536;
const TOKEN = /\x1b\[([\d;?!>]*) ?([@-~])|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b[()]?[^[\]()]|([ -~]+)|[^]/gu;
const UNFINISHED = /^\x1b(?:\[[\d;?!>]*|\][^\x07]*|[()])?$/;

export class Cursor {
  /** The cursor's column. After a row is filled, it equals the terminal's width until the next character wraps. */
  column = 0;
  isOnAlternateScreen = false;
  #savedColumn = 0;
  #unfinished = '';

  follow(output: string, columns: number): void {
    let text = this.#unfinished + output;
    const escapeAt = text.lastIndexOf('\x1b');
    this.#unfinished = '';
    if (escapeAt < 0) text = text.slice(Math.max(0, text.lastIndexOf('\r')));
    else if (text.length - escapeAt < SEQUENCE_LENGTH_MAX && UNFINISHED.test(text.slice(escapeAt)))
      [text, this.#unfinished] = [text.slice(0, escapeAt), text.slice(escapeAt)];
    for (const [token, parameters, command, ascii] of text.matchAll(TOKEN)) {
      const column = Math.min(this.column, columns);
      if (ascii) this.column = ((column + ascii.length - 1) % columns) + 1;
      else if (token > '\x9f') this.column = characterWidth(token) + (column + characterWidth(token) > columns ? 0 : column);
      else {
        const moved = this.#control(command ?? token, parameters ?? '', Math.min(column, columns - 1));
        if (moved !== undefined) this.column = Math.max(0, Math.min(columns - 1, moved));
      }
    }
  }

  /** Returns the new column, or undefined if the command doesn't move the cursor sideways. */
  #control(command: string, parameters: string, column: number): number | undefined {
    const [first = 1, second = 1] = parameters.split(';').map((number) => Number(number) || 1);
    if (parameters === '?1049') {
      this.isOnAlternateScreen = command === 'h';
      return this.#control(command === 'h' ? '\x1b7' : '\x1b8', '', column);
    }
    if (command === '\x1b7') this.#savedColumn = column;
    if (command === '\x1bc') this.isOnAlternateScreen = false;
    return {
      '\r': 0,
      '\b': column - 1,
      '\t': column + TAB_COLUMNS - (column % TAB_COLUMNS),
      '\x1bc': 0,
      '\x1b8': this.#savedColumn,
      C: column + first,
      D: column - first,
      G: first - 1,
      H: second - 1,
    }[command];
  }
}
