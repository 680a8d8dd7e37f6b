/** The incremental history search of Ctrl+R and Ctrl+S. */
import { isCharacter, type Input } from './keys.ts';

export class HistorySearch {
  text = '';
  #hasFailed = false;
  #direction: 1 | -1 = -1;

  /** `line` and `offset` start at the cursor, and then follow the match. Ctrl+R without a text searches for `previousText` again. */
  constructor(
    private readonly lines: readonly string[],
    public line: number,
    public offset: number,
    private readonly previousText: string,
  ) {}

  get prompt(): string {
    return `(${this.#hasFailed ? 'failed ' : ''}${this.#direction < 0 ? 'reverse-' : ''}i-search)\`${this.text}': `;
  }

  /** Handles a key. Returns false if it ends the search. */
  press(key: Input): boolean {
    let skip = 0;
    if (typeof key === 'object') this.text += key.paste.replace(/\p{Cc}/gu, '');
    else if (key === 'backspace') this.text = [...this.text].slice(0, -1).join('');
    else if (key === 'ctrl-r' || key === 'ctrl-s') {
      this.#direction = key === 'ctrl-r' ? -1 : 1;
      if (this.text) skip = this.#direction;
      else this.text = this.previousText;
    } else if (isCharacter(key) && key !== '\t') this.text += key;
    else return false;
    this.#hasFailed = this.text !== '' && !this.#find(this.offset + skip);
    return true;
  }

  #find(from: number): boolean {
    for (let index = this.line; index >= 0 && index < this.lines.length; index += this.#direction) {
      const line = this.lines[index]!;
      const start = index === this.line ? from : undefined;
      if (start === undefined ? line === this.lines[this.line] : start < 0) continue;
      const offset = this.#direction < 0 ? line.lastIndexOf(this.text, start) : line.indexOf(this.text, start);
      if (offset < 0) continue;
      [this.line, this.offset] = [index, offset];
      return true;
    }
    return false;
  }
}
