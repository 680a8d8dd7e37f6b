/** A small GNU nano, with the keys that tutorials teach. It has no mark, regular expressions, syntax colors or nanorc. */
import type { Process } from '#host';
import { decodeMarked, encodeMarked, type TextFormat } from '#stdlib';
import { applet, UsageError, type GivenOptions } from '../applet.ts';
import { failureText } from '../messages.ts';
import type { OptionSpec } from '../options.ts';
import { resolvePath } from '../paths.ts';
import { withScreen, type Screen } from '../terminal/screen.ts';
import { Document } from './document.ts';
import { Window } from './window.ts';
import { isCharacter } from '../terminal/keys.ts';

const HELP = `^ means Ctrl. M- means Alt, or Esc and then the key.

^O   Save the file (also ^S)
^X   Exit. Press Y to save, or N to discard.
^F   Search. M-W finds the next match.
     Browsers close the tab on ^W, so use ^F.
^\\   Replace
^K   Cut the line. M-6 copies it.
^U   Paste the lines that you cut or copied.
     Ctrl+V pastes from your clipboard.
M-U  Undo
M-E  Redo
^_   Go to a line (also M-G)
^C   Show the cursor's position
^A   Go to the start of the line. ^E goes to its end.
M-\\  Go to the first line. M-/ goes to the last.
`;

/** Alternative key bindings, mapped to the primary ones. */
const ALIASES: Readonly<Record<string, string>> = {
  'ctrl-a': 'home',
  'ctrl-e': 'end',
  'ctrl-p': 'up',
  'ctrl-n': 'down',
  'ctrl-y': 'page-up',
  'ctrl-v': 'page-down',
  'ctrl-d': 'delete',
  'ctrl-w': 'ctrl-f',
  'ctrl-_': 'alt-g',
  'ctrl-\\': 'alt-r',
};
const CHANGES = ['enter', 'backspace', 'delete', 'ctrl-k', 'ctrl-u', 'ctrl-o', 'ctrl-s', 'alt-r', 'alt-u', 'alt-e'];
const DEFAULT_TAB_SIZE = 8;

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Moves the cursor for a key. Returns false if it isn't a movement key. */
function move(document: Document, key: string, pageRows: number): boolean {
  const rows = { up: -1, down: 1, 'page-up': -pageRows, 'page-down': pageRows, 'alt-\\': -Infinity, 'alt-/': Infinity }[key];
  if (rows !== undefined) document.row += rows;
  else if (key === 'left' || key === 'right') document.moveTo(document.neighbor(key === 'left' ? -1 : 1));
  else if (key === 'home' || key === 'end') document.column = key === 'home' ? 0 : document.line.length;
  else return false;
  document.settle();
  return true;
}

class Nano {
  readonly #document: Document;
  readonly #window: Window;
  readonly #format: TextFormat;
  readonly #isViewOnly: boolean;
  readonly #tabSize: number;
  #searched = '';
  #hasFailed = false;
  #skippedPrompt = false;
  #lastKey = '';

  constructor(
    private readonly process: Process,
    private readonly screen: Screen,
    private readonly options: GivenOptions,
    private name: string,
    bytes: Uint8Array | undefined,
  ) {
    const { text, ...format } = decodeMarked(bytes ?? new Uint8Array());
    this.#format = format;
    const document = (this.#document = new Document(text));
    this.#isViewOnly = options.has('v');
    this.#tabSize = Number(options.value('T') ?? DEFAULT_TAB_SIZE);
    this.#window = new Window(
      screen,
      document,
      () => `${this.name || 'New Buffer'}${document.changed ? ' *' : ''}`,
      {
        hasLineNumbers: options.has('l'),
        hasShortcuts: !options.has('x'),
        tabSize: this.#tabSize,
      },
      () => this.name,
    );
    const read = `Read ${counted(document.lineCount, 'line')}${document.isDos ? ' (converted from DOS format)' : ''}`;
    this.#window.status = bytes ? read : name && 'New File';
    this.#goTo(options.operands.find((word) => word.startsWith('+'))?.slice(1) ?? '');
  }

  async run(): Promise<number> {
    for (let pressed; (pressed = await this.#window.key()) !== undefined;) {
      const key = ALIASES[pressed] ?? pressed;
      // Ignore an Enter right after a save that skipped the file name prompt. Tutorials say to confirm the name with Enter, which would
      // otherwise add a line.
      const isConfirmation = key === 'enter' && this.#skippedPrompt && this.#lastKey !== 'ctrl-s';
      this.#skippedPrompt = false;
      if (isConfirmation) continue;
      this.#window.status = '';
      if (key === 'ctrl-x') {
        if (await this.#mayExit()) return 0;
      } else if (this.#isViewOnly && (CHANGES.includes(key) || isCharacter(key))) this.#window.status = 'Key is invalid in view mode';
      else if (!move(this.#document, key, this.#window.pageRows) && !this.#edit(key)) await this.#command(key);
      this.#document.settle();
      this.#lastKey = key;
      if (this.options.has('c')) this.#window.status ||= this.#location();
    }
    return 1;
  }

  /** Applies an editing key. Returns false if the key isn't one. */
  #edit(key: string): boolean {
    const document = this.#document;
    if (key === 'enter' || isCharacter(key)) {
      // Add an undo step only at the start of a run of typed characters, so that undo removes the whole run.
      if (key === 'enter' || !isCharacter(this.#lastKey)) document.remember();
      document.insert(this.#typed(key));
    } else if (key === 'backspace' || key === 'delete') document.deleteCharacter(key === 'delete' ? 1 : -1);
    else if (key === 'ctrl-k' || key === 'alt-6') document.takeLine(key === 'ctrl-k', key === this.#lastKey);
    else if (key === 'ctrl-u') this.#window.status = document.paste() ? '' : 'Cutbuffer is empty';
    else if (key === 'alt-u') this.#window.status = document.undo(false) ? '' : 'Nothing to undo';
    else if (key === 'alt-e') this.#window.status = document.undo(true) ? '' : 'Nothing to redo';
    else return false;
    return true;
  }

  #typed(key: string): string {
    const { line, column } = this.#document;
    if (key === 'enter') return this.options.has('i') ? `\n${/^[ \t]*/.exec(line.slice(0, column))![0]}` : '\n';
    return key === '\t' && this.options.has('E') ? ' '.repeat(this.#tabSize - (column % this.#tabSize)) : key;
  }

  async #command(key: string): Promise<void> {
    const window = this.#window;
    if (key === 'ctrl-o' || key === 'ctrl-s') await this.#writeOut();
    else if (key === 'ctrl-f') this.#find(await this.#askSearch('Search'));
    else if (key === 'alt-w') this.#find(this.#searched || (await this.#askSearch('Search')));
    else if (key === 'alt-r') await this.#replace();
    else if (key === 'alt-g') this.#goTo((await window.ask('Enter line number, column number')) ?? '');
    else if (key === 'ctrl-c') window.status = this.#location();
    else if (key === 'ctrl-g') await this.#showHelp();
    else window.status = 'Unbound key. ^G lists the keys';
  }

  #location(): string {
    const { row, column, lines, line } = this.#document;
    return `line ${row + 1}/${lines.length}, col ${column + 1}/${line.length + 1}`;
  }

  #goTo(place: string): void {
    if (place === '') return;
    const [, line, column = '1'] = /^\s*(\d+)(?:[,\s]+(\d+))?\s*$/.exec(place) ?? [];
    if (line === undefined) this.#window.status = 'Invalid line or column number';
    else this.#document.moveTo({ row: Number(line) - 1, column: Number(column) - 1 });
    this.#document.settle();
  }

  async #mayExit(): Promise<boolean> {
    if (!this.#document.changed) return true;
    const answer = await this.#window.choose('Save modified buffer?');
    return answer === 'n' || (answer === 'y' && (await this.#writeOut()));
  }

  /**
   * Saves the file. Unlike real nano, it asks for a name only if the file has none or the last write failed, because scripts written for
   * the lab send no Enter.
   */
  async #writeOut(): Promise<boolean> {
    const { files, cwd } = this.process;
    this.#skippedPrompt = this.name !== '' && !this.#hasFailed;
    if (this.#skippedPrompt) return this.#write(this.name);
    const name = await this.#window.ask('File Name to Write', this.name);
    if (!name) this.#window.status = 'Cancelled';
    if (!name) return false;
    const path = this.#pathOf(name);
    const isOther = path !== resolvePath(cwd, this.name) && files.stat(path)?.kind === 'file';
    if (isOther && (await this.#window.choose(`File "${name}" exists; OVERWRITE?`)) !== 'y') return false;
    return this.#write(name);
  }

  #pathOf(name: string): string {
    const { cwd, env } = this.process;
    return resolvePath(cwd, name.startsWith('~/') ? `${env['HOME'] ?? ''}${name.slice(1)}` : name);
  }

  #write(name: string): boolean {
    const { files } = this.process;
    const path = this.#pathOf(name);
    try {
      if (this.options.has('B') && files.stat(path)) files.write(`${path}~`, files.readBytes(path));
      files.write(path, encodeMarked(this.#document.content, this.#format));
    } catch (error) {
      this.#window.status = `Error writing ${name}: ${failureText(error)}`;
      this.#hasFailed = true;
      return false;
    }
    [this.name, this.#hasFailed] = [name, false];
    this.#document.changed = false;
    this.#window.status = `Wrote ${counted(this.#document.lineCount, 'line')}`;
    return true;
  }

  /** Asks for the text to search for. An empty answer repeats the last search. Returns '' if the user cancels. */
  async #askSearch(question: string): Promise<string> {
    const answer = await this.#window.ask(this.#searched ? `${question} [${this.#searched}]` : question);
    return answer === undefined ? '' : (this.#searched = answer || this.#searched);
  }

  #find(text: string): void {
    if (text === '') return;
    const document = this.#document;
    const [match] = document.matches(text, false);
    if (!match) return void (this.#window.status = `"${text}" not found`);
    const distance = match.row - document.row || match.column - document.column;
    this.#window.status = distance === 0 ? 'This is the only occurrence' : distance < 0 ? 'Search Wrapped' : '';
    document.moveTo(match);
  }

  async #replace(): Promise<void> {
    const document = this.#document;
    const text = await this.#askSearch('Search (to replace)');
    const replacement = text === '' ? undefined : await this.#window.ask('Replace with');
    if (replacement === undefined) return;
    const matches = document.matches(text, true);
    const replaced: typeof matches = [];
    let answer: string | undefined;
    for (const match of matches) {
      const before = replaced.filter(({ row, column }) => row === match.row && column < match.column).length;
      const place = { row: match.row, column: match.column + before * (replacement.length - text.length) };
      document.moveTo(place);
      if (answer !== 'a') answer = await this.#window.choose('Replace this instance?', ['Yes', 'No', 'All']);
      if (answer === undefined) break;
      if (answer === 'n') continue;
      if (replaced.push(match) === 1) document.remember();
      document.cut(place, { row: place.row, column: place.column + text.length });
      document.insert(replacement);
    }
    this.#window.status = matches.length === 0 ? `"${text}" not found` : `Replaced ${counted(replaced.length, 'occurrence')}`;
  }

  async #showHelp(): Promise<void> {
    const help = new Document(HELP);
    const window = new Window(this.screen, help, () => 'Help', { hasLineNumbers: false, hasShortcuts: true, tabSize: DEFAULT_TAB_SIZE });
    for (;;) {
      const key = await window.key(undefined, [
        ['^X', 'Close'],
        ['Down', 'Scroll'],
      ]);
      if (key === undefined || !move(help, ALIASES[key] ?? key, window.pageRows)) return;
    }
  }
}

/** The options for the mouse, syntax colors, wrapping and startup files are accepted and change nothing. */
const OPTIONS: OptionSpec = {
  flags: 'vBwlcimxESI$ADMUbegkquyz',
  values: 'TY',
  long: { view: 'v', backup: 'B', nowrap: 'w', linenumbers: 'l', constantshow: 'c', autoindent: 'i', tabstospaces: 'E', tabsize: 'T' },
};

/** nano [-vBlcixE] [-T COLUMNS] [+LINE[,COLUMN]] [FILE] */
export const nano = applet(OPTIONS, async (process, options) => {
  const name = options.operands.find((word) => !/^(\+|-$)/.test(word)) ?? '';
  const tabSize = options.value('T') ?? '8';
  if (!/^[1-9]\d?$/.test(tabSize)) throw new UsageError(`Requested tab size "${tabSize}" is invalid`);
  const path = resolvePath(process.cwd, name);
  const stat = name ? process.files.stat(path) : undefined;
  if (stat?.kind === 'directory') throw new UsageError(`${name}: Is a directory`);
  const bytes = stat && process.files.readBytes(path);
  const code = await withScreen(process, (screen) => new Nano(process, screen, options, name, bytes).run());
  if (code === undefined) throw new UsageError('Output is not to a terminal');
  return code;
});
