/** The text that nano edits, and the edits that need no prompt. As in nano, the text always ends with an empty line. */
import { Buffer } from './buffer.ts';

export interface Position {
  readonly row: number;
  readonly column: number;
}

/** A file's text. It keeps the file's DOS line ends. */
export class Document extends Buffer {
  readonly isDos: boolean;
  #cutLines: readonly string[] = [];

  constructor(content: string) {
    const isDos = content.includes('\r\n') && !/(?<!\r)\n/.test(content);
    super(`${isDos ? content.replaceAll('\r\n', '\n') : content}\n`);
    this.isDos = isDos;
    this.settle();
  }

  get content(): string {
    return this.lines.join(this.isDos ? '\r\n' : '\n');
  }

  get lineCount(): number {
    return this.lines.length - 1;
  }

  /** Restores the empty last line, and keeps the cursor inside the text and out of the middle of a surrogate pair. */
  settle(): void {
    if (this.lines.at(-1) !== '') this.lines = [...this.lines, ''];
    this.clamp(true);
    if (this.#isInsideCharacter(this.column)) this.column--;
  }

  /** Returns the place one character away from the cursor, across line ends. */
  neighbor(step: 1 | -1): Position {
    const { row, lines } = this;
    const column = this.column + step;
    if (column < 0) return row === 0 ? { row, column: 0 } : { row: row - 1, column: lines[row - 1]!.length };
    if (column > this.line.length) return row === this.lineCount ? { row, column: this.column } : { row: row + 1, column: 0 };
    return { row, column: this.#isInsideCharacter(column) ? column + step : column };
  }

  moveTo({ row, column }: Position): void {
    [this.row, this.column] = [row, column];
  }

  deleteCharacter(step: 1 | -1): void {
    const here = { row: this.row, column: this.column };
    const other = this.neighbor(step);
    if (other.row === here.row && other.column === here.column) return;
    this.remember();
    if (step === 1) this.cut(here, other);
    else this.cut(other, here);
  }

  /**
   * Cuts the current line, or copies it if `removes` is false. With `appends`, it's added to the lines cut before, so that they're pasted
   * together.
   */
  takeLine(removes: boolean, appends: boolean): void {
    if (this.row === this.lineCount) return;
    this.#cutLines = [...(appends ? this.#cutLines : []), this.line];
    if (removes) {
      this.remember();
      this.splice(this.row, 1);
    } else this.row++;
    this.column = 0;
  }

  /** Pastes the cut lines. Returns false if there are none. */
  paste(): boolean {
    if (this.#cutLines.length === 0) return false;
    this.remember();
    this.insert(`${this.#cutLines.join('\n')}\n`);
    return true;
  }

  /** Returns every match, ignoring case, in the order in which a search from the cursor finds them. */
  matches(text: string, includesCursor: boolean): Position[] {
    const wanted = text.toLowerCase();
    const all = this.lines.flatMap((line, row) => {
      const places: Position[] = [];
      for (let column = 0; column + text.length <= line.length; column++) {
        if (line.slice(column, column + text.length).toLowerCase() !== wanted) continue;
        places.push({ row, column });
        column += text.length - 1;
      }
      return places;
    });
    const from = this.column + (includesCursor ? 0 : 1);
    const isAhead = ({ row, column }: Position): boolean => row > this.row || (row === this.row && column >= from);
    return [...all.filter(isAhead), ...all.filter((place) => !isAhead(place))];
  }

  #isInsideCharacter(column: number): boolean {
    return (this.line.codePointAt(column - 1) ?? 0) > 0xffff;
  }
}
