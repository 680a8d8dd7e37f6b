/**
 * The line discipline holds what was typed until a program reads it. It echoes and edits lines, and turns keys into signals, as Linux's
 * n_tty does. It has no flow control with Ctrl+S and Ctrl+Q.
 *
 * Keys often arrive in a batch here: `cat`, Enter and cat's first line of input can all arrive while the shell's prompt is still in raw
 * mode. Linux would give cat that line without line editing. Here, editing is applied when cat reads it, as if it had just been typed.
 */
import { textWidth } from '#stdlib';
import { TEXT_LENGTH_MAX } from '../machine/streams.ts';
import { TAB_COLUMNS } from './cursor.ts';
import { caretNotation, type TerminalMode } from './mode.ts';

export type KeySignal = 'INT' | 'QUIT' | 'STOP';

export interface DisciplineHost {
  mode(): TerminalMode;
  column(): number;
  echo(text: string): void;
  signal(signal: KeySignal): void;
}

const WORD_CHARACTER = /[\p{L}\p{N}_]/u;
// eslint-disable-next-line no-control-regex -- control characters are the language of a terminal
const PASTE_BRACKET = /^\x1b\[20[01]~/;

/** The line being typed: each character, and how many screen cells its echo took. */
type Line = { readonly character: string; readonly width: number }[];

const textOf = (line: Line): string => line.map(({ character }) => character).join('');

export class LineDiscipline {
  /**
   * The next four fields hold the pending input, oldest first: text that a reader put back, unedited keys, finished lines, and the line
   * being typed.
   */
  #returned = '';
  #unedited = '';
  #lines: string[] = [];
  #line: Line = [];
  #linesLength = 0;
  #isLiteralNext = false;

  constructor(private readonly host: DisciplineHost) {}

  get hasInput(): boolean {
    return this.#returned.length + this.#unedited.length + this.#linesLength + this.#line.length > 0;
  }

  receive(text: string): void {
    const mode = this.host.mode();
    const isFull = this.#unedited.length + this.#linesLength + this.#line.length > TEXT_LENGTH_MAX;
    if (isFull) this.host.echo('\x07');
    if (!mode.icanon) this.#stopEditing();
    for (const key of text) {
      if (this.#signal(key) || isFull) continue;
      if (mode.icanon) {
        const finished = this.#edit(this.#line, key);
        if (finished !== undefined) this.#lines.push(finished);
        this.#linesLength += finished?.length ?? 0;
      } else {
        const character = this.#translate(key);
        this.#echo(this.#shown(character));
        this.#unedited += character;
      }
    }
  }

  /** Returns the next input, an empty text for Ctrl+D, or undefined if the reader has to wait. */
  take(): string | undefined {
    const returned = this.#returned;
    this.#returned = '';
    if (returned) return returned;
    if (!this.host.mode().icanon) {
      this.#stopEditing();
      const keys = this.#unedited;
      this.#unedited = '';
      return keys || undefined;
    }
    const early: Line = [];
    while (this.#unedited !== '') {
      const bracket = PASTE_BRACKET.exec(this.#unedited);
      const [key = ''] = bracket ?? this.#unedited;
      this.#unedited = this.#unedited.slice(key.length);
      const finished = bracket ? undefined : this.#edit(early, key);
      if (finished !== undefined) return finished;
    }
    const next = this.#lines.shift();
    this.#linesLength -= next?.length ?? 0;
    if (next !== undefined) return textOf(early) + next;
    if (early.length > 0) this.#line = [...early, ...this.#line];
    return undefined;
  }

  unread(text: string): void {
    if (this.host.mode().icanon) this.#returned = text + this.#returned;
    else this.#unedited = text + this.#unedited;
  }

  /** Sends the signal for a Ctrl+C that arrived in the same batch of keys as the command that it should interrupt. */
  signalEarlyInterrupt(): void {
    const { intr } = this.host.mode();
    const keys = this.#unedited;
    if (intr && keys.includes(intr) && this.#signal(intr)) this.#unedited = keys.slice(keys.indexOf(intr) + 1);
  }

  discard(): void {
    this.#stopEditing();
    this.#returned = this.#unedited = '';
  }

  #stopEditing(): void {
    this.#unedited += this.#lines.splice(0).join('') + textOf(this.#line.splice(0));
    this.#linesLength = 0;
    this.#isLiteralNext = false;
  }

  #signal(key: string): boolean {
    const { isig, intr, quit, susp } = this.host.mode();
    const signal = key === intr ? 'INT' : key === quit ? 'QUIT' : key === susp ? 'STOP' : undefined;
    if (!signal || !isig || this.#isLiteralNext) return false;
    this.discard();
    this.#echo(this.#shown(key));
    this.host.signal(signal);
    return true;
  }

  /** Applies a key to a line, and returns the line if the key finishes it. */
  #edit(line: Line, key: string): string | undefined {
    const mode = this.host.mode();
    const character = this.#translate(key);
    const endsInWord = (): boolean => WORD_CHARACTER.test(line.at(-1)?.character ?? '');
    if (this.#isLiteralNext) {
      this.#isLiteralNext = false;
      this.#append(line, key);
    } else if (character === mode.erase) this.#erase(line);
    else if (character === mode.kill) while (line.length > 0) this.#erase(line);
    else if (character === mode.werase) {
      while (line.length > 0 && !endsInWord()) this.#erase(line);
      while (endsInWord()) this.#erase(line);
    } else if (character === mode.lnext) {
      this.#isLiteralNext = true;
      if (mode.echoctl) this.#echo('^\b');
    } else if (character === mode.rprnt) this.#echo([character, '\n', ...textOf(line)].map((each) => this.#shown(each)).join(''));
    else {
      if (character !== mode.eof) this.#append(line, character);
      if (character === mode.eof || character === '\n') return textOf(line.splice(0));
    }
    return undefined;
  }

  #append(line: Line, character: string): void {
    const shown = this.#shown(character);
    line.push({ character, width: character === '\t' ? TAB_COLUMNS - (this.host.column() % TAB_COLUMNS) : textWidth(shown) });
    this.#echo(shown);
  }

  #erase(line: Line): void {
    this.#echo('\b \b'.repeat(line.pop()?.width ?? 0));
  }

  #translate(key: string): string {
    return key === '\r' && this.host.mode().icrnl ? '\n' : key;
  }

  #shown(character: string): string {
    return this.host.mode().echoctl && character !== '\t' && character !== '\n' ? caretNotation(character) : character;
  }

  #echo(text: string): void {
    if (this.host.mode().echo) this.host.echo(text);
  }
}
