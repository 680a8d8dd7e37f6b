/** The line editor reads a line at a prompt, with history and completion. It follows GNU Readline's Emacs mode. */
import { RAW_INPUT, type Terminal } from '#host';
import { textWidth } from '#stdlib';
import type { CommandMarks } from '../command-marks.ts';
import { splitArguments } from '../history-expansion.ts';
import { HistorySearch } from './history-search.ts';
import { isCharacter, KeyReader, type Input } from './keys.ts';
import { LineBuffer } from './line-buffer.ts';
import { LineDisplay } from './line-display.ts';

/** The result of a completion. Tab inserts `insert`, and a second Tab lists the choices. */
export interface Completion {
  readonly insert: string;
  readonly choices: readonly string[];
}

export interface EditorOptions {
  readonly history: readonly string[];
  readonly complete?: (before: string, signal: AbortSignal) => Promise<Completion>;
  /** The escape sequences to write before and after reading each line. The page uses them to detect a command prompt. */
  readonly modes?: readonly [on: string, off: string];
  /** The history entries that the embedding page sent. */
  readonly hostCommands?: ReadonlySet<string>;
  readonly marks?: CommandMarks | undefined;
}

export type LineResult = { readonly kind: 'line'; readonly text: string } | { readonly kind: 'interrupt' | 'end' };

const SYNONYMS: Readonly<Record<string, string>> = {
  'ctrl-a': 'home',
  'ctrl-b': 'left',
  'ctrl-d': 'delete',
  'ctrl-e': 'end',
  'ctrl-f': 'right',
  'ctrl-n': 'down',
  'ctrl-p': 'up',
  'alt-_': 'alt-.',
  'alt-left': 'alt-b',
  'alt-right': 'alt-f',
  'alt-delete': 'alt-d',
  'alt-ctrl-c': 'ctrl-c',
};
const CHOICES_WITHOUT_QUESTION = 99;
const REPEAT_MAX = 1_000;

function inColumns(choices: readonly string[], columns: number): string {
  const width = choices.reduce((widest, choice) => Math.max(widest, textWidth(choice)), 0) + 2;
  const rows = new Array<string>(Math.ceil(choices.length / Math.max(1, Math.floor((columns - 1) / width)))).fill('');
  choices.forEach((choice, index) => (rows[index % rows.length] += choice + ' '.repeat(width - textWidth(choice))));
  return rows.map((row) => `${row.trimEnd()}\n`).join('');
}

export class LineEditor {
  readonly #keys: KeyReader;
  readonly #killRing: string[] = [];
  /** The history entries visited at this prompt, with their edits. The new line comes after the last entry. */
  readonly #lines = new Map<number, LineBuffer>();
  #index = 0;
  #prompt = '';
  #display!: LineDisplay;
  #hasEcho = true;
  #lastKey: Input = '';
  #lastSearch = '';
  #lastArgument = { age: 0, text: '' };
  /** Unfinished input that a command from the embedding page interrupted. It's restored at the next prompt. */
  #draft = { text: '', hasHostText: false };
  /** Whether the embedding page sent the current line. */
  isHostCommand = false;
  #hasInsertedHostText = false;
  /** The value of `terminal.isTyped` before the current key was read: whether all input until then came from the learner. */
  #wasTyped = false;

  constructor(
    private readonly terminal: Terminal,
    private readonly options: EditorOptions,
  ) {
    this.#keys = new KeyReader(terminal);
  }

  /** Shows the prompt where the cursor is, and reads one line. Whatever was typed after that line stays in the terminal. */
  async read(prompt: string, text = ''): Promise<LineResult> {
    const { history, modes: [on, off] = ['', ''] } = this.options;
    this.#hasEcho = this.terminal.mode.echo;
    const restoreMode = this.terminal.borrow(RAW_INPUT);
    this.#prompt = prompt;
    this.#lines.clear();
    this.#index = history.length;
    this.#line.insert(text + this.#draft.text);
    [this.isHostCommand, this.#hasInsertedHostText] = [false, this.#draft.hasHostText];
    this.#draft = { text: '', hasHostText: false };
    try {
      await this.#startDisplay(on);
      let result: LineResult | undefined;
      while (!result) result = await this.#press(await this.#readKey());
      if (off) await this.#write(off);
      return result;
    } finally {
      this.#keys.release();
      restoreMode();
    }
  }

  /** Whether the current line may contain text from the embedding page, for example through the history. */
  get hasHostText(): boolean {
    const { history, hostCommands } = this.options;
    return this.isHostCommand || this.#hasInsertedHostText || hostCommands?.has(history[this.#index] ?? '') === true;
  }

  /** Adds text to the start of the next prompt's line. */
  keepDraft(text: string, hasHostText: boolean): void {
    if (text) this.#draft = { text: text + this.#draft.text, hasHostText: hasHostText || this.#draft.hasHostText };
  }

  #beginHostCommand(): void {
    this.keepDraft(this.#line.text, this.hasHostText || !this.#wasTyped);
    this.#lines.clear();
    this.#index = this.options.history.length;
    this.isHostCommand = true;
  }

  get #line(): LineBuffer {
    const line = this.#lines.get(this.#index) ?? new LineBuffer(this.options.history[this.#index] ?? '', this.#killRing);
    this.#lines.set(this.#index, line);
    return line;
  }

  get #content(): { prompt: string; text: string; cursor: number } {
    const { text, cursor } = this.#hasEcho ? this.#line : { text: '', cursor: 0 };
    return { prompt: this.#prompt.slice(this.#prompt.lastIndexOf('\n') + 1), text, cursor };
  }

  async #write(text: string): Promise<void> {
    if (text) await this.terminal.output.write(text);
  }

  async #startDisplay(before: string): Promise<void> {
    await this.#write(before + this.#prompt.slice(0, this.#prompt.lastIndexOf('\n') + 1));
    this.#display = new LineDisplay(this.terminal);
  }

  /** Reads the next key. If `prompt` is given, it replaces the normal prompt during the wait. */
  #readKey(style: 'plain' | 'meta' | 'literal' = 'meta', prompt?: string): Promise<Input | undefined> {
    this.#wasTyped = this.terminal.isTyped;
    return this.#keys.read(() => {
      const mark = this.options.marks?.edited(this.#line.text !== '' || prompt !== undefined || this.terminal.hasInput) ?? '';
      return this.#write(this.#display.update({ ...this.#content, ...(prompt && { prompt }) }) + mark);
    }, style);
  }

  async #press(pressed: Input | undefined): Promise<LineResult | undefined> {
    const line = this.#line;
    if (pressed === undefined || (pressed === 'ctrl-d' && line.text === '')) {
      await this.#write(this.#display.update(this.#content));
      return { kind: 'end' };
    }
    const key = typeof pressed === 'object' ? 'paste' : (SYNONYMS[pressed] ?? pressed);
    const isRepeated = key === this.#lastKey;
    this.#lastKey = key;
    if ((key === 'ctrl-y' || key === 'alt-.') && this.options.hostCommands?.size) this.#hasInsertedHostText = true;
    if (line.edit(key)) return undefined;
    if (typeof pressed === 'object') line.insert(pressed.paste);
    else if (key === '\t' && this.options.complete) await this.#complete(this.options.complete, isRepeated);
    else if (isCharacter(key)) line.insert(key);
    else if (key === 'up' || key === 'down') this.#goTo(this.#index + (key === 'up' ? -1 : 1));
    else if (key === 'alt-<' || key === 'alt->') this.#goTo(key === 'alt-<' ? 0 : this.options.history.length);
    else if (key === 'host-command') this.#beginHostCommand();
    else if (key === 'alt-.') this.#insertLastArgument(isRepeated);
    else if (key === 'ctrl-l') await this.#startDisplay('\x1b[H\x1b[2J');
    else if (key === 'ctrl-r') return this.#search();
    else if (/^alt-\d$/.test(key)) return this.#repeat(Number(key.at(-1)));
    else if (key === 'ctrl-x') line.edit((await this.#readKey()) === 'ctrl-u' ? 'ctrl-_' : '');
    else if (key === 'ctrl-v') {
      const literal = await this.#readKey('literal');
      return this.#press(typeof literal === 'string' ? { paste: literal } : literal);
    } else if (key === 'ctrl-c') return this.#interrupt();
    else if (key === 'enter' || key === 'alt-#') {
      if (key === 'alt-#') line.replace(0, 0, '#');
      await this.#write((this.options.marks?.edited(line.text !== '') ?? '') + this.#display.finish(this.#content));
      return { kind: 'line', text: line.text };
    }
    return undefined;
  }

  /** Abandons the line after Ctrl+C. As in bash, `^C` overwrites the two characters at the cursor. */
  async #interrupt(content = this.#content): Promise<LineResult> {
    const { text, cursor } = content;
    await this.#write(this.#display.finish({ ...content, text: text.slice(0, cursor) + text.slice(cursor).replace(/^.{0,2}/u, '^C') }));
    return { kind: 'interrupt' };
  }

  #goTo(index: number): void {
    if (index < 0 || index > this.options.history.length || index === this.#index) return;
    this.#index = index;
    this.#line.cursor = this.#line.text.length;
  }

  #insertLastArgument(isRepeated: boolean): void {
    const { age, text } = isRepeated ? this.#lastArgument : { age: 0, text: '' };
    const word = splitArguments(this.options.history[this.#index - age - 1] ?? '').at(-1) ?? '';
    this.#line.replace(this.#line.cursor - text.length, this.#line.cursor, word);
    this.#lastArgument = { age: age + 1, text: word };
  }

  async #repeat(count: number): Promise<LineResult | undefined> {
    const key = await this.#readKey('meta', `(arg: ${count}) `);
    if (typeof key === 'string' && /^(alt-)?\d$/.test(key)) return this.#repeat(Math.min(REPEAT_MAX, count * 10 + Number(key.at(-1))));
    const isRepeatable = typeof key === 'string' && !/^(\t|enter|ctrl-[clrvxy])$/.test(key);
    let result: LineResult | undefined;
    for (let left = isRepeatable ? count : 1; left > 0 && !result; left--) result = await this.#press(key === 'ctrl-d' ? 'delete' : key);
    return result;
  }

  async #search(): Promise<LineResult | undefined> {
    const start = { line: this.#index, offset: this.#line.cursor };
    const lines = [...this.options.history, ''].map((text, index) => this.#lines.get(index)?.text ?? text);
    const search = new HistorySearch(lines, start.line, start.offset, this.#lastSearch);
    for (;;) {
      const key = await this.#readKey('plain', search.prompt);
      if (key === 'ctrl-c') return this.#interrupt({ ...this.#content, prompt: search.prompt });
      const continues = key !== undefined && search.press(key);
      const { line, offset } = key === 'ctrl-g' ? start : search;
      this.#index = line;
      this.#line.cursor = offset;
      if (continues) continue;
      this.#lastSearch = search.text;
      return this.#press(key);
    }
  }

  async #complete(complete: NonNullable<EditorOptions['complete']>, isRepeated: boolean): Promise<void> {
    const before = this.#line.text.slice(0, this.#line.cursor);
    await this.#write(this.#display.update(this.#content));
    const { insert = '', choices = [] } = (await this.#keys.unlessInterrupted((signal) => complete(before, signal))) ?? {};
    this.#line.insert(insert);
    if (insert) this.#lastKey = '';
    if (insert || !isRepeated || choices.length < 2) return;
    await this.#write(this.#display.finish(this.#content));
    const isWanted =
      choices.length <= CHOICES_WITHOUT_QUESTION || (await this.#ask(`Display all ${choices.length} possibilities? (y or n)`));
    await this.#startDisplay(isWanted ? inColumns(choices, this.terminal.columns) : '');
  }

  async #ask(question: string): Promise<boolean> {
    await this.#write(question);
    let key: Input | undefined = '\t';
    while (key === '\t') key = await this.#keys.read(() => Promise.resolve());
    await this.#write('\n');
    return key === 'y' || key === 'Y' || key === ' ';
  }
}
