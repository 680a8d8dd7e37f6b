/** A full-screen program's hold on its terminal: keys one by one, an alternate screen, rows drawn as a whole; given back at the end. */
import type { Process } from '#host';
import { unsavedMark } from '../command-marks.ts';
import { textWidth, truncateToWidth } from './width.ts';

/** A character, the name of a special key, or pasted text whose lines end in LF. */
export type Input = string | { readonly paste: string };

/** `style` holds SGR parameters, such as `36` for cyan. */
export interface Span {
  readonly text: string;
  readonly isInverse?: boolean;
  readonly style?: string | undefined;
}

/** A row of plain text, or of spans. */
export type Row = string | readonly Span[];

/** Keys and a screen. */
export interface Screen {
  readonly columns: number;
  /** Rows of the terminal, the status line included. */
  readonly rows: number;
  /** Next key: a character, or the name of a special key (`escape`, `enter`, `up`, `ctrl-d` …); undefined when the terminal is gone. */
  key(): Promise<string | undefined>;
  /** Calls `draw` and returns the next key. It draws again after a resize, and not at all while the keys of a paste are waiting. */
  drawAndRead(draw: () => Promise<void>): Promise<string | undefined>;
  /** Works like `drawAndRead`, but returns a paste in one piece. */
  readInput(draw: () => Promise<void>): Promise<Input | undefined>;
  /** Returns to the normal screen and the normal terminal mode while `work` runs, as for `:!ls`. */
  suspend<T>(work: () => Promise<T>): Promise<T>;
  /** Stops the program as Ctrl+Z does, and returns after `fg`. */
  stop(): Promise<void>;
  /** Reports whether there is unsaved text, so that the page can ask before it closes. */
  setUnsaved(isUnsaved: boolean): Promise<void>;
  /** Draws all rows and puts the cursor (0-based). */
  draw(lines: readonly Row[], cursor: { readonly row: number; readonly column: number }): Promise<void>;
}

const SEQUENCES: Readonly<Record<string, string>> = {
  '[A': 'up',
  '[B': 'down',
  '[C': 'right',
  '[D': 'left',
  OA: 'up',
  OB: 'down',
  OC: 'right',
  OD: 'left',
  '[H': 'home',
  '[F': 'end',
  '[1~': 'home',
  '[4~': 'end',
  '[3~': 'delete',
  '[5~': 'page-up',
  '[6~': 'page-down',
};
const SEQUENCE_LENGTH_MAX = 8;
const NAMED: Readonly<Record<string, string>> = { '\r': 'enter', '\n': 'enter', '\t': '\t', '\x7f': 'backspace', '\b': 'backspace' };

/** The keys of a piece of terminal input. */
function keysOf(text: string): Input[] {
  const keys: Input[] = [];
  for (let at = 0; at < text.length;) {
    const char = String.fromCodePoint(text.codePointAt(at)!);
    at += char.length;
    if (char === '\x1b') {
      // eslint-disable-next-line no-control-regex -- control characters are the language of a terminal
      const paste = /^\[200~([^\x1b]*)\x1b\[201~/.exec(text.slice(at));
      if (paste) {
        at += paste[0].length;
        keys.push({ paste: paste[1]!.replace(/\r\n?/g, '\n') });
        continue;
      }
      const sequence = /^(?:\[[\d;]*[A-Z~]|O[A-D])/.exec(text.slice(at, at + SEQUENCE_LENGTH_MAX))?.[0];
      // A key with a modifier counts as the plain key. An unknown key types nothing.
      const key = sequence ? SEQUENCES[sequence.replace(/^\[1;\d+(?=[A-Z])|;\d+/, (match) => (match[0] === '[' ? '[' : ''))] : 'escape';
      if (key) keys.push(key);
      at += sequence?.length ?? 0;
    } else if (NAMED[char]) keys.push(NAMED[char]);
    else keys.push(char < ' ' ? `ctrl-${String.fromCharCode(char.charCodeAt(0) + 64).toLowerCase()}` : char);
  }
  return keys;
}

/** Returns what draws a row. Erasing after a full row would erase its last character. */
function rowText(row: Row, columns: number): string {
  let room = columns;
  const spans = (typeof row === 'string' ? [{ text: row }] : row).map(
    ({ text, isInverse, style = isInverse ? '30;107' : undefined }: Span) => {
      const shown = truncateToWidth(text, room);
      room -= textWidth(shown);
      return style && shown ? `\x1b[${style}m${shown}\x1b[m` : shown;
    },
  );
  return `${spans.join('')}${room > 0 ? '\x1b[K' : ''}`;
}

/** Runs a full-screen program and gives the terminal back whatever happens. Undefined where there is no terminal to take. */
export async function withScreen<T>(process: Process, use: (screen: Screen) => Promise<T>): Promise<T | undefined> {
  const { terminal } = process;
  if (!terminal?.setRaw) return undefined;
  const keyboard = terminal.input ?? process.stdin;
  const decoder = new TextDecoder();
  const waiting: Input[] = [];
  let onResize = (): void => undefined;
  terminal.onResize(() => onResize());
  const read = async (): Promise<Input | undefined> => {
    while (waiting.length === 0) {
      const chunk = await keyboard.read();
      if (!chunk) return undefined;
      waiting.push(...keysOf(decoder.decode(chunk, { stream: true })));
    }
    return waiting.shift();
  };
  const enter = (): Promise<void> => (terminal.setRaw!(true), process.stdout.write('\x1b[?1049h\x1b[?2004h'));
  const leave = (): Promise<void> => (terminal.setRaw!(false), process.stdout.write('\x1b[?2004l\x1b[?1049l'));
  const screen: Screen = {
    get columns() {
      return terminal.columns;
    },
    get rows() {
      return terminal.rows;
    },
    key: () => screen.drawAndRead(() => Promise.resolve()),
    async drawAndRead(draw) {
      const input = await screen.readInput(draw);
      if (typeof input !== 'object') return input;
      waiting.unshift(...[...input.paste].map((one) => NAMED[one] ?? one));
      return screen.drawAndRead(draw);
    },
    async suspend(work) {
      await leave();
      try {
        return await work();
      } finally {
        await enter();
      }
    },
    stop: () => screen.suspend(() => process.yield()),
    setUnsaved: (isUnsaved) => process.stdout.write(unsavedMark(isUnsaved)),
    async readInput(draw) {
      if (waiting.length > 0) return waiting.shift();
      await draw();
      const reading = read();
      for (;;) {
        const key = await Promise.race([reading, new Promise<null>((resolve) => (onResize = () => resolve(null)))]);
        if (key !== null) return key;
        // A stopped or killed program must not draw.
        await process.yield();
        await draw();
      }
    },
    async draw(lines, cursor) {
      const rows = lines.slice(0, terminal.rows).map((line, at) => `\x1b[${at + 1};1H${rowText(line, terminal.columns)}`);
      await process.stdout.write(`\x1b[?25l${rows.join('')}\x1b[J\x1b[${cursor.row + 1};${cursor.column + 1}H\x1b[?25h`);
    },
  };
  await enter();
  try {
    return await use(screen);
  } finally {
    await screen.setUnsaved(false);
    await leave();
  }
}
