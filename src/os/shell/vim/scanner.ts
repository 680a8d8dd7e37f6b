/**
 * A scanner walks through the text by characters and words. It also visits the end of each line, which counts as a blank.
 * Every word motion is a search for the nearest position of some kind, such as the first character of a word.
 */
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
    return this.#classAt(this.column);
  }

  get isOnBlank(): boolean {
    return this.class === 'blank';
  }

  get isAtLineEnd(): boolean {
    return this.column >= this.#line.length;
  }

  /** Moves one position. Returns false at the edge of the text. */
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

  /** Like `step`, but skips the position after a line's last character. It still stops on an empty line. */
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
    this.skip(direction, () => !this.#isRunEdge(direction));
  }

  /** Moves like `w`. An operator's last word stops at the end of its line. Returns false if it started on the text's last character. */
  nextWord(stopsAtLineEnd: boolean): boolean {
    const hasTextAhead = this.row < this.buffer.lastRow || nextColumn(this.#line, this.column) < this.#line.length;
    this.#seek(1, () => this.#isWordEdge(-1) || (stopsAtLineEnd && (this.isAtLineEnd || this.column === 0)));
    return hasTextAhead;
  }

  /** Moves like `e`. With `mayStay`, the current word counts even if the scanner is already at its end. */
  nextWordEnd(mayStay = false): boolean {
    return (mayStay && this.#isWordEdge(1, false)) || this.#seek(1, () => this.#isWordEdge(1, false));
  }

  /** Moves like `b`. */
  previousWord(): boolean {
    return this.#seek(-1, () => this.#isWordEdge(-1) || this.#isAtTextStart());
  }

  /** Moves like `ge`. */
  previousWordEnd(): boolean {
    return this.#seek(-1, () => this.#isWordEdge(1) || this.#isAtTextStart());
  }

  /** Moves to the nearest other position that passes a test. If there's none, it stops at the edge of the text and returns false. */
  #seek(direction: Direction, isTarget: () => boolean): boolean {
    while (this.step(direction)) if (isTarget()) return true;
    return false;
  }

  #isAtTextStart(): boolean {
    return this.row === 0 && this.column === 0;
  }

  /** Whether the scanner is on a word's first (-1) or last (1) character. */
  #isWordEdge(side: Direction, emptyLineIsWord = true): boolean {
    return this.#line === '' ? emptyLineIsWord : this.#isRunEdge(side) && !this.isOnBlank;
  }

  #isRunEdge(side: Direction): boolean {
    const neighbor = (side > 0 ? nextColumn : previousColumn)(this.#line, this.column);
    return neighbor === this.column || this.#classAt(neighbor) !== this.class;
  }

  #classAt(column: number): CharacterClass {
    const found = classOf(characterAt(this.#line, column));
    return this.isBig && found !== 'blank' ? 'word' : found;
  }
}

/** Finds the nearest unmatched bracket in a direction. Skips balanced pairs, escaped brackets and brackets in quoted strings. */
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
