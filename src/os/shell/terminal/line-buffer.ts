/** A line buffer holds the text at a prompt, and applies GNU Readline's Emacs keys to it. It prints nothing. */
import { characterWidth } from '#stdlib';

const KILL_RING_LENGTH = 10;
const UNDO_STEPS_MAX = 1_000;
/** Readline undoes typed text in groups of up to this many characters. */
const UNDO_RUN_LENGTH = 20;
const WORD = /[\p{L}\p{N}\p{M}]/u;
const NOT_WORD = /[^\p{L}\p{N}\p{M}]/u;
const BLANK = /[ \t]/;
const NOT_BLANK = /[^ \t]/;

type Direction = 1 | -1;

interface Change {
  readonly from: number;
  readonly removed: string;
  insertedLength: number;
  /** Where undo puts the cursor. By default, that's after the restored text. */
  cursor?: number;
}

export class LineBuffer {
  /** The cursor's offset in the text, in UTF-16 units. */
  cursor: number;
  readonly #changes: Change[] = [];
  #action: 'kill' | 'yank' | undefined;
  #previousAction: 'kill' | 'yank' | undefined;

  /** `killRing` holds cut text, newest first. All lines of an editor share it. */
  constructor(
    public text: string,
    private readonly killRing: string[],
  ) {
    this.cursor = text.length;
  }

  /** Replaces a range, and puts the cursor after the new text. */
  replace(from: number, to: number, text: string): void {
    const last = this.#changes.at(-1);
    const continuesRun = last?.removed === '' && last.from + last.insertedLength === from && last.insertedLength < UNDO_RUN_LENGTH;
    if (continuesRun && from === to && text.length === 1 && text < '\x80') last.insertedLength++;
    else if (from < to || text) this.#changes.push({ from, removed: this.text.slice(from, to), insertedLength: text.length });
    if (this.#changes.length > UNDO_STEPS_MAX) this.#changes.shift();
    this.#splice(from, to, text);
  }

  insert(text: string): void {
    this.replace(this.cursor, this.cursor, text);
  }

  /**
   * Applies an editing key, or returns false if it isn't one. Call it for every key, because it tracks whether kills are consecutive and
   * should be joined.
   */
  edit(key: string): boolean {
    [this.#previousAction, this.#action] = [this.#action, undefined];
    const command = this.#commands[key];
    command?.();
    return command !== undefined;
  }

  readonly #commands: Readonly<Record<string, () => unknown>> = {
    left: () => (this.cursor = this.#step(this.cursor, -1)),
    right: () => (this.cursor = this.#step(this.cursor, 1)),
    home: () => (this.cursor = 0),
    end: () => (this.cursor = this.text.length),
    'alt-b': () => (this.cursor = this.#word(this.cursor, -1)),
    'alt-f': () => (this.cursor = this.#word(this.cursor, 1)),
    backspace: () => this.replace(this.#step(this.cursor, -1), this.cursor, ''),
    delete: () => this.replace(this.cursor, this.#step(this.cursor, 1), ''),
    'alt-\\': () => this.replace(this.#skip(this.cursor, -1, BLANK), this.#skip(this.cursor, 1, BLANK), ''),
    'ctrl-w': () => this.#killTo(this.#skip(this.#skip(this.cursor, -1, BLANK), -1, NOT_BLANK)),
    'alt-backspace': () => this.#killTo(this.#word(this.cursor, -1)),
    'alt-d': () => this.#killTo(this.#word(this.cursor, 1)),
    'ctrl-u': () => this.#killTo(0),
    'ctrl-k': () => this.#killTo(this.text.length),
    'ctrl-y': () => this.#yank(),
    'alt-y': () => this.#yankOlder(),
    'ctrl-t': () => this.#transposeCharacters(),
    'alt-t': () => this.#transposeWords(),
    'alt-u': () => this.#changeWord((word) => word.replace(/[^ß]/gu, (letter) => letter.toUpperCase())),
    'alt-l': () => this.#changeWord((word) => word.toLowerCase()),
    'alt-c': () => this.#changeWord((word) => word.toLowerCase().replace(WORD, (first) => (first === 'ß' ? first : first.toUpperCase()))),
    'ctrl-_': () => this.#undo(1),
    'alt-r': () => this.#undo(UNDO_STEPS_MAX),
  };

  #splice(from: number, to: number, text: string): void {
    this.text = from === this.text.length ? this.text + text : this.text.slice(0, from) + text + this.text.slice(to);
    this.cursor = from + text.length;
  }

  #undo(steps: number): void {
    for (const { from, insertedLength, removed, cursor } of this.#changes.splice(-steps).reverse()) {
      this.#splice(from, from + insertedLength, removed);
      this.cursor = cursor ?? this.cursor;
    }
  }

  /** Moves over one character with its combining marks. */
  #step(from: number, direction: Direction): number {
    const continues = (unit: string): boolean => /[\udc00-\udfff]/.test(unit) || characterWidth(unit) === 0;
    let at = from + direction;
    while (at > 0 && at < this.text.length && continues(this.text[at]!)) at += direction;
    return Math.max(0, Math.min(this.text.length, at));
  }

  #skip(from: number, direction: Direction, pattern: RegExp): number {
    let at = from;
    while (pattern.test(this.text[direction < 0 ? at - 1 : at] ?? '')) at += direction;
    return at;
  }

  #word(from: number, direction: Direction): number {
    return this.#skip(this.#skip(from, direction, NOT_WORD), direction, WORD);
  }

  #killTo(target: number): void {
    if (target === this.cursor) return;
    const [from, to] = [Math.min(target, this.cursor), Math.max(target, this.cursor)];
    const earlier = this.#previousAction === 'kill' ? this.killRing.shift()! : '';
    this.killRing.unshift(target < this.cursor ? this.text.slice(from, to) + earlier : earlier + this.text.slice(from, to));
    this.killRing.splice(KILL_RING_LENGTH);
    this.replace(from, to, '');
    this.#action = 'kill';
  }

  #yank(): void {
    if (this.killRing[0] === undefined) return;
    this.insert(this.killRing[0]);
    this.#action = 'yank';
  }

  #yankOlder(): void {
    if (this.#previousAction !== 'yank') return;
    const yanked = this.killRing.shift()!;
    this.killRing.push(yanked);
    this.replace(this.cursor - yanked.length, this.cursor, '');
    this.#yank();
  }

  #transposeCharacters(): void {
    const end = this.#step(this.cursor, 1);
    const middle = this.#step(end, -1);
    const start = this.#step(middle, -1);
    if (start === middle) return;
    this.replace(start, end, this.text.slice(middle, end) + this.text.slice(start, middle));
    this.#changes.at(-1)!.cursor = middle;
  }

  #transposeWords(): void {
    const end = this.#word(this.cursor, 1);
    const second = this.#word(end, -1);
    const first = this.#word(second, -1);
    const gap = this.#word(first, 1);
    if (first < second && gap <= second)
      this.replace(first, end, this.text.slice(second, end) + this.text.slice(gap, second) + this.text.slice(first, gap));
  }

  #changeWord(change: (word: string) => string): void {
    const end = this.#word(this.cursor, 1);
    this.replace(this.cursor, end, change(this.text.slice(this.cursor, end)));
  }
}
