/** A scanner walks through the text by characters and words. It also visits the end of each line, which counts as a blank. */
import type { Buffer } from './buffer.ts';
import { characterAt, classOf, nextColumn, previousColumn, type CharacterClass, type Direction, type Position } from './text.ts';

export class Scanner {
  row: number;
  column: number;
  #line: string;

  /** With `isBig`, only blanks separate words, as for `W`. */
  constructor(
    private readonly buffer: Buffer,
    { row, column }: Position,
    private readonly isBig = false,
  ) {
    this.row = row;
    this.column = column;
    this.#line = buffer.line(row);
  }

  get position(): Position {
    return { row: this.row, column: this.column };
  }

  get character(): string {
    return characterAt(this.#line, this.column);
  }

  get class(): CharacterClass {
    const found = classOf(this.character);
    return this.isBig && found !== 'blank' ? 'word' : found;
  }

  get isOnBlank(): boolean {
    return this.class === 'blank';
  }

  get isAtLineEnd(): boolean {
    return this.column >= this.#line.length;
  }

  /** Returns false at the edge of the text. */
  step(direction: Direction): boolean {
    this.buffer.work++;
    if (direction > 0 ? !this.isAtLineEnd : this.column > 0) {
      this.column = (direction > 0 ? nextColumn : previousColumn)(this.#line, this.column);
      return true;
    }
    if (this.row === (direction > 0 ? this.buffer.lastRow : 0)) return false;
    this.#line = this.buffer.line((this.row += direction));
    this.column = direction > 0 ? 0 : this.#line.length;
    return true;
  }

  /** Steps over the end of a line, unless the line is empty. */
  stepToCharacter(direction: Direction): boolean {
    return this.step(direction) && (!this.isAtLineEnd || this.column === 0 || this.step(direction));
  }

  /** Steps while a condition holds. Returns false if it reaches the edge of the text first. */
  skip(direction: Direction, condition: () => boolean): boolean {
    while (condition()) if (!this.step(direction)) return false;
    return true;
  }

  /** Moves to the first or last character of the current word or run of blanks. */
  toRunEdge(direction: Direction): void {
    const { row, class: own } = this;
    if (this.skip(direction, () => this.class === own && this.row === row)) this.step(-direction as Direction);
  }

  /** Moves like `w`. An operator's last word stops at the end of its line. */
  nextWord(stopsAtLineEnd: boolean): boolean {
    const { row, class: own } = this;
    if (!this.step(1) || (this.isAtLineEnd && row === this.buffer.lastRow)) return false;
    if (own !== 'blank') this.skip(1, () => this.class === own);
    this.skip(1, () => this.#isInGap() && !(stopsAtLineEnd && (this.isAtLineEnd || this.row > row)));
    return true;
  }

  /** Moves like `b`. */
  previousWord(): boolean {
    if (!this.step(-1)) return false;
    if (this.skip(-1, () => this.#isInGap())) this.toRunEdge(-1);
    return true;
  }

  /** Moves like `e`. With `mayStay`, the current word counts even if the scanner is already at its end. */
  nextWordEnd(mayStay = false): boolean {
    if ((!mayStay || this.isOnBlank) && !this.step(1)) return false;
    if (!this.skip(1, () => this.isOnBlank)) return false;
    this.toRunEdge(1);
    return true;
  }

  /** Moves like `ge`. */
  previousWordEnd(): boolean {
    const own = this.class;
    if (!this.step(-1)) return false;
    if (own !== 'blank') this.skip(-1, () => this.class === own);
    this.skip(-1, () => this.#isInGap());
    return true;
  }

  /** An empty line counts as a word. */
  #isInGap(): boolean {
    return this.isOnBlank && this.#line !== '';
  }
}

/** Finds the next bracket in a direction that has no partner on the way. It skips escaped brackets, and those in quoted strings. */
export function unmatchedBracket(
  buffer: Buffer,
  from: Position,
  pair: string,
  direction: Direction,
  skipsStrings = true,
): Position | undefined {
  const wanted = pair[direction > 0 ? 1 : 0];
  let depth = 0;
  for (let row = from.row; row >= 0 && row <= buffer.lastRow; row += direction) {
    const line = buffer.line(row).replace(/\\./g, '  ');
    const hasStrings = skipsStrings && line.split('"').length % 2 === 1;
    let isQuoted = false;
    buffer.work += line.length >> 2;
    for (let column = row === from.row ? from.column + direction : direction > 0 ? 0 : line.length - 1; line[column]; column += direction) {
      if (line[column] === '"' && hasStrings) isQuoted = !isQuoted;
      if (isQuoted || !pair.includes(line[column]!)) continue;
      depth += line[column] === wanted ? -1 : 1;
      if (depth < 0) return { row, column };
    }
  }
  return undefined;
}
