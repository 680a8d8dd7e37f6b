/** A key reader splits a terminal's raw input into characters, special keys and pastes. */
/* eslint-disable no-control-regex -- control characters are the language of a terminal */
import { caretNotation, TEXT_LENGTH_MAX, type Terminal } from '#host';

/** A character, the name of a special key such as `enter`, `up` or `ctrl-d`, or pasted text whose lines end in LF. */
export type Input = string | { readonly paste: string };

export const PASTE_START = '\x1b[200~';
const PASTE_END = '\x1b[201~';
export const [BRACKETED_PASTE_ON, BRACKETED_PASTE_OFF] = ['\x1b[?2004h', '\x1b[?2004l'];

const SEQUENCE = /^\x1b(?:\[([\d;?>]*)([A-Za-z~])|O([A-DFHP-S]))/;
const UNFINISHED_SEQUENCE = /^\x1b\[[\d;?>]{0,16}$/;
/** Key names for escape sequences, by their last letter, or by their first number if they end in a tilde. */
const SEQUENCE_KEYS: Readonly<Record<string, string>> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  F: 'end',
  H: 'home',
  P: 'f1',
  Q: 'f2',
  R: 'f3',
  S: 'f4',
  Z: 'shift-tab',
  1: 'home',
  2: 'insert',
  3: 'delete',
  4: 'end',
  5: 'page-up',
  6: 'page-down',
  7: 'home',
  8: 'end',
  // A made-up key. The lab's terminal sends it to mark the next line as a command from the embedding page.
  202: 'host-command',
  ...Object.fromEntries([15, 17, 18, 19, 20, 21, 23, 24].map((number, index) => [number, `f${index + 5}`])),
};
const NAMED: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': '\t',
  '\x7f': 'backspace',
  '\b': 'backspace',
  '\x1b': 'escape',
};

export const keyName = (character: string): string =>
  NAMED[character] ?? (character < ' ' ? `ctrl-${caretNotation(character)[1]!.toLowerCase()}` : character);

/** Whether a key is a single character instead of a named key. */
export const isCharacter = (key: string): boolean => [...key].length === 1;

/**
 * How keys are named. `plain` drops modifiers. `meta` reports Escape followed by a key, and Ctrl with an arrow, as `alt-KEY`. `literal`
 * returns the raw characters.
 */
type KeyStyle = 'plain' | 'meta' | 'literal';

/** Returns the first key and its length, or undefined if it's incomplete. For an unknown escape sequence, the key is ''. */
function parseKey(text: string, style: KeyStyle): readonly [key: Input, length: number] | undefined {
  const [first] = text;
  if (first === undefined) return undefined;
  if (text.startsWith(PASTE_START)) {
    const end = text.indexOf(PASTE_END);
    if (end < 0 && text.length < TEXT_LENGTH_MAX) return undefined;
    const pasted = text.slice(PASTE_START.length, end < 0 ? undefined : end);
    return [{ paste: pasted.replace(/\r\n?/g, '\n') }, PASTE_START.length + pasted.length + PASTE_END.length];
  }
  if (style === 'literal') return [first, first.length];
  if (first !== '\x1b') return [keyName(first), first.length];
  if (UNFINISHED_SEQUENCE.test(text)) return undefined;
  const sequence = SEQUENCE.exec(text);
  if (sequence) {
    const [number = '', modifier] = sequence[1]?.split(';') ?? [];
    const name = SEQUENCE_KEYS[sequence[2] === '~' ? number : (sequence[2] ?? sequence[3]!)] ?? '';
    return [style === 'meta' && (modifier === '3' || modifier === '5') ? `alt-${name}` : name, sequence[0].length];
  }
  if (style === 'plain') return ['escape', 1];
  const next = parseKey(text.slice(1), 'plain');
  return next && [typeof next[0] === 'string' ? `alt-${next[0].toLowerCase()}` : next[0], next[1] + 1];
}

export class KeyReader {
  #buffer = '';

  constructor(private readonly terminal: Terminal) {}

  /** Returns the next key, or undefined if the terminal has closed. It calls `draw` whenever it has to wait, and after each resize. */
  async read(draw: () => Promise<void>, style: KeyStyle = 'plain'): Promise<Input | undefined> {
    for (;;) {
      const parsed = parseKey(this.#buffer, style);
      if (parsed) {
        this.#buffer = this.#buffer.slice(parsed[1]);
        if (parsed[0] !== '') return parsed[0];
        continue;
      }
      const text = await this.#wait(draw);
      if (text === undefined) return undefined;
      this.#buffer += text;
    }
  }

  async #wait(draw: () => Promise<void>): Promise<string | undefined> {
    let onResize: (() => void) | undefined;
    const stop = this.terminal.onResize(() => onResize?.());
    try {
      for (let reading; ;) {
        const resized = new Promise<null>((resolve) => (onResize = () => resolve(null)));
        await draw();
        const text: string | null | undefined = await Promise.race([(reading ??= this.terminal.read()), resized]);
        if (text !== null) return text;
      }
    } finally {
      stop();
    }
  }

  /** Waits for work, and keeps what is typed meanwhile. Ctrl+C aborts the work and becomes the next key. */
  async unlessInterrupted<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    const over = new AbortController();
    const working = work(over.signal);
    const watchKeys = async (): Promise<T | undefined> => {
      for (let text; (text = await this.terminal.read(over.signal)) !== undefined;) {
        const at = text.indexOf('\x03');
        this.#buffer = at < 0 ? this.#buffer + text : text.slice(at);
        if (at >= 0) return undefined;
      }
      return working;
    };
    return Promise.race([working, watchKeys()]).finally(() => over.abort());
  }

  /** Gives the keys that were typed ahead back to the terminal, for the next program. */
  release(): void {
    this.terminal.unread(this.#buffer);
    this.#buffer = '';
  }
}
