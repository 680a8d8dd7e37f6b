/** The visible part of a text in less. Only the lines on the screen are laid out. */
import type { Screen, Span } from '../terminal/screen.ts';
import { wrapLine } from '../terminal/wrap.ts';

const NUMBER_COLUMNS = 8;
/** Splits a very long line into pieces that count as separate lines, so that one key press never has to lay out megabytes. */
const LINE_PIECE = /[^]{1,65536}/g;

export interface ViewSettings {
  readonly hasNumbers: boolean;
  readonly hasColors: boolean;
  readonly chopsLines: boolean;
}

export class LessView {
  readonly lines: readonly string[];
  /** The index of the first visible line. If it wraps, its first `#row` rows are scrolled off the screen. */
  top = 0;
  #row = 0;
  /** The horizontal scroll offset, in characters. */
  shift = 0;

  constructor(
    text: string,
    private readonly screen: Pick<Screen, 'columns' | 'rows'>,
    private readonly settings: ViewSettings,
  ) {
    this.lines = text
      .replace(/\r?\n$/, '')
      .split(/\r?\n/)
      .flatMap((line) => line.match(LINE_PIECE) ?? '');
  }

  get height(): number {
    return Math.max(1, this.screen.rows - 1);
  }

  get isAtEnd(): boolean {
    return this.page(this.height + 1).length <= this.height;
  }

  page(height = this.height): Span[][] {
    let rows = this.#rowsOf(this.top).slice(this.#row);
    for (let at = this.top + 1; at < this.lines.length && rows.length < height; at++) rows = rows.concat(this.#rowsOf(at));
    return rows.slice(0, height);
  }

  goTo(line: number): void {
    [this.top, this.#row] = [line, 0];
  }

  goToEnd(): void {
    this.goTo(this.lines.length);
    this.scroll(-this.height);
  }

  scroll(rows: number): void {
    this.#row += rows < 0 ? rows : Math.max(0, this.page(this.height + rows).length - this.height);
    while (this.#row < 0 && this.top > 0) this.#row += this.#rowsOf(--this.top).length;
    while (this.top < this.lines.length - 1 && this.#row >= this.#rowsOf(this.top).length) this.#row -= this.#rowsOf(this.top++).length;
    this.#row = Math.max(0, this.#row);
  }

  #rowsOf(at: number): Span[][] {
    const { hasNumbers, hasColors, chopsLines } = this.settings;
    const columns = this.screen.columns - (hasNumbers ? NUMBER_COLUMNS : 0);
    const numbered = (row: Span[]): Span[] => (hasNumbers ? [{ text: `${at + 1} `.padStart(NUMBER_COLUMNS) }, ...row] : row);
    const rows = wrapLine(this.lines[at]!, columns + this.shift, hasColors);
    if (!chopsLines && this.shift === 0) return [...rows].map(numbered);
    const [first = [], more] = rows;
    return [numbered(more ? [...first.slice(this.shift, -1), { text: '>', isInverse: true }] : first.slice(this.shift))];
  }
}
