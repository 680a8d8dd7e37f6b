/** The state of one running vim, which all commands share. */
import type { Regexps } from '#stdlib';
import type { Tool } from '../applet.ts';
import { createPace, type Pace } from '../pace.ts';
import type { Programs } from '../program.ts';
import type { Input } from '../terminal/keys.ts';
import type { Screen } from '../terminal/screen.ts';
import { Buffer } from './buffer.ts';
import { Exit, fail, LimitError, VimError } from './errors.ts';
import { isCancel } from './key-names.ts';
import { Keyboard } from './keyboard.ts';
import { defaultOptions } from './options.ts';
import { Registers } from './registers.ts';
import {
  cellOf,
  clamp,
  columnOf,
  compare,
  lastColumn,
  nextColumn,
  previousColumn,
  type Direction,
  type Position,
  type Shape,
} from './text.ts';

export interface Environment {
  readonly process: Tool;
  readonly programs: Programs;
  readonly regexps: Regexps;
  readonly screen: Screen;
}

/** The entry points through which the modes call each other, because direct imports would form a cycle. */
interface Modes {
  runNormal(editor: Editor): Promise<void>;
  runEx(editor: Editor, line: string): Promise<void>;
  draw(editor: Editor): Promise<void>;
}

/** The count and the register that may precede a command. */
export interface Prefix {
  readonly count?: number | undefined;
  readonly register?: string | undefined;
}

/** The last change, which `.` repeats. A change made in Visual mode is repeated on a selection of the same size. */
export interface Change extends Prefix {
  readonly keys: Input[];
  readonly selection?: { readonly shape: Shape; readonly rows: number; readonly cells: number } | undefined;
}

export interface Message {
  readonly text: string;
  readonly kind: 'info' | 'error' | 'question';
}

interface OpenFile {
  name: string;
  /** The file's modification time when it was last read or written. */
  modifiedMs?: number | undefined;
}

/** The most work (see `Buffer.work`) that one typed key may cause. It ends a macro that would never stop. */
const WORK_MAX = 30_000_000;
/** How much work a command must have done before Ctrl+C interrupts it. Until then, Ctrl+C is queued like any other key. */
const WORK_BEFORE_INTERRUPT = 100_000;
const WORK_PER_STEP = 32;
const WORK_PER_PACE_UNIT = 512;
const NESTING_MAX = 100;
const JUMPS_MAX = 100;
const MESSAGES_MAX = 10_000;

export class Editor {
  options = defaultOptions();
  /** The option values that each newly opened file starts with. `:setlocal` doesn't change them. */
  readonly globalOptions = defaultOptions();
  readonly features = { syntax: true, detection: true, plugin: false, indent: false };
  autocommands: { readonly group: string; readonly event: string; readonly pattern: string; readonly command: string }[] = [];
  autocommandGroup = '';

  buffer = new Buffer([], () => this.options.modifiable);
  file: OpenFile = { name: '' };
  alternateName = '';
  argumentList = { names: [] as readonly string[], index: 0, mayQuit: true };
  readonly registers = new Registers();
  readonly keyboard = new Keyboard({ read: () => this.#read(), waitForKey: () => this.#waitForKey(), pace: () => this.pace() });

  mode: 'normal' | 'insert' | 'replace' = 'normal';
  /** The selection in Visual mode. `repeatedCells` is its width if `.` created it. */
  visual: { readonly shape: Shape; readonly anchor: Position; readonly repeatedCells?: number } | undefined;
  commandLine: { readonly prompt: string; text: string; column: number } | undefined;
  /**
   * Set by Ctrl+O in Insert mode, which runs one Normal mode command and then returns to `mode`. `isDue` is set once that command has run.
   * `endRow` is the cursor's row if the cursor was past the last character.
   */
  resume: { readonly mode: 'insert' | 'replace'; endRow?: number | undefined; isDue?: boolean } | undefined;
  /** The screen column that vertical motions aim for. It's Infinity after `$`, and undefined to use the cursor's own. */
  wantedCell: number | undefined;

  lastChange: Change | undefined;
  lastVisual: { readonly shape: Shape; readonly wantedCell: number | undefined } | undefined;
  lastFind: { readonly key: string; readonly character: string } | undefined;
  lastSubstitute: { readonly source: string; readonly replacement: string; readonly flags: string } | undefined;
  lastMacro: string | undefined;
  lastShellCommand: string | undefined;
  readonly search = { source: '', direction: 1 as Direction, offset: '', isHighlighted: false, usesSmartCase: true };
  readonly histories = { command: [] as string[], search: [] as string[] };
  /** The jump list holds the names of hidden marks, so its positions follow edits. */
  jumps = { marks: [] as string[], index: 0, serial: 0 };

  readonly view = { top: 0, left: 0, halfPage: 0 };
  messages: Message[] = [];
  /** A message that is still on the screen from an earlier command. The next message replaces it. */
  seenMessage: Message | undefined;
  /** The match to highlight during an incremental search or a confirmation. */
  currentMatch: { readonly start: Position; readonly end: Position } | undefined;

  readonly #pace: Pace;
  #work = 0;
  #nesting = 0;
  #reading: Promise<Input | undefined> | undefined;

  constructor(
    readonly environment: Environment,
    readonly modes: Modes,
  ) {
    this.#pace = createPace(environment.process);
  }

  get cursor(): Position {
    return this.buffer.cursor;
  }

  set cursor(position: Position) {
    this.buffer.cursor = position;
    this.wantedCell = undefined;
  }

  get line(): string {
    return this.buffer.line(this.cursor.row);
  }

  /** The cursor's screen column. On a tab in Normal mode, that's the tab's last cell. */
  get cursorCell(): number {
    const { cursor, visual } = this;
    const isAtEnd =
      this.line[cursor.column] === '\t' && this.mode === 'normal' && !this.options.list && (!visual || compare(cursor, visual.anchor) > 0);
    return isAtEnd ? this.cellAfter(cursor) - 1 : this.cellOf(cursor);
  }

  cellOf({ row, column }: Position): number {
    return cellOf(this.buffer.line(row), column, this.options.tabstop);
  }

  cellAfter(position: Position): number {
    return Math.max(this.cellOf(position) + 1, this.cellOf(this.after(position)));
  }

  after({ row, column }: Position): Position {
    return { row, column: nextColumn(this.buffer.line(row), column) };
  }

  before({ row, column }: Position): Position {
    return { row, column: previousColumn(this.buffer.line(row), column) };
  }

  atCell(row: number, cell: number): Position {
    return this.clamped({ row, column: columnOf(this.buffer.line(row), cell, this.options.tabstop) });
  }

  /** Returns the nearest position that the cursor may have in the current mode. */
  clamped(position: Position): Position {
    const row = clamp(position.row, 0, this.buffer.lastRow);
    const line = this.buffer.line(row);
    const max = this.visual || this.mode !== 'normal' ? line.length : lastColumn(line);
    return { row, column: previousColumn(line, Math.min(position.column, max) + 1) };
  }

  clampCursor(): void {
    this.buffer.cursor = this.clamped(this.cursor);
  }

  goToLine(row: number): void {
    this.cursor = this.buffer.firstNonBlank(clamp(row, 0, this.buffer.lastRow));
  }

  /** Moves to another row, as close as possible to the remembered screen column. */
  goToRow(row: number): void {
    this.wantedCell ??= this.cursorCell;
    this.buffer.cursor = this.atCell(clamp(row, 0, this.buffer.lastRow), this.wantedCell);
  }

  /** Moves to another row, and keeps the offset in UTF-8 bytes, as Ex commands do. */
  goToSameByte(row: number): void {
    this.wantedCell ??= this.cursorCell;
    const encoder = new TextEncoder();
    const { read } = encoder.encodeInto(this.buffer.line(row), encoder.encode(this.line.slice(0, this.cursor.column)));
    this.buffer.cursor = this.clamped({ row, column: read });
  }

  /** Remembers the cursor for `''` and Ctrl+O. */
  recordJump(hasMoved = true): void {
    const { jumps, buffer, cursor } = this;
    if (buffer.flagged) return;
    const name = `#${jumps.serial++}`;
    const stale = jumps.marks.filter((old, at) => buffer.marks.get(old)?.row === cursor.row || at <= jumps.marks.length - JUMPS_MAX);
    for (const old of stale) buffer.marks.delete(old);
    if (hasMoved) buffer.marks.set("'", cursor);
    buffer.marks.set(name, cursor);
    jumps.marks = [...jumps.marks.filter((old) => buffer.marks.has(old)), name];
    jumps.index = jumps.marks.length;
  }

  mark(name: string): Position {
    const { marks } = this.buffer;
    const position = marks.get(name === '`' ? "'" : name) ?? fail('E20: Mark not set');
    if (name !== '<' && name !== '>') return position;
    // The buffer stores the selection's anchor as `<` and its cursor as `>`.
    const { row, column } = [marks.get('<')!, marks.get('>')!].sort(compare)[name === '<' ? 0 : 1]!;
    return { row, column: this.lastVisual?.shape !== 'lines' ? column : name === '<' ? 0 : this.buffer.line(row).length };
  }

  /** Shows a message in place of the last one, or below it if the last one is an error. */
  show(text: string, kind: Message['kind'] = 'info'): void {
    if (this.messages.at(-1)?.kind !== 'error' || this.messages.at(-1)?.text === text) this.messages.pop();
    this.print(text, kind);
  }

  /** Adds a line below the messages so far. */
  print(text: string, kind: Message['kind'] = 'info'): void {
    if (this.messages[0] === this.seenMessage) this.messages.shift();
    if (this.messages.length < MESSAGES_MAX) this.messages.push({ text, kind });
    else this.messages[MESSAGES_MAX - 1] = { text: 'The output is too long, and the rest is left out', kind: 'error' };
  }

  /** Shows a VimError's message, and cancels any running macro, mapping or `.`. It rethrows other errors, and a nested LimitError. */
  report(error: unknown): void {
    if (!(error instanceof VimError) || (error instanceof LimitError && this.#nesting > 0)) throw error;
    this.keyboard.cancelReplays();
    if (error.message) this.show(error.message, 'error');
  }

  /** Asks until one of the answers is typed. Escape answers `q`. */
  async ask(question: string, answers: string): Promise<string> {
    this.messages = [{ text: question, kind: 'question' }];
    for (;;) {
      const key = await this.keyboard.input();
      const answer = isCancel(key) ? 'q' : [...answers].find((one) => one === key);
      if (!answer) continue;
      this.messages = [];
      return answer;
    }
  }

  /** Lets other processes run and checks for Ctrl+C. Long loops call it in each iteration. */
  pace(): Promise<void> | undefined {
    const work = WORK_PER_STEP + this.buffer.work;
    this.buffer.work = 0;
    if (this.#work > WORK_MAX) throw new LimitError('Interrupted: the command ran too long (u undoes it)');
    this.#work += work;
    return this.#pace.spend(work / WORK_PER_PACE_UNIT)?.then(async () => {
      if (this.#work > WORK_BEFORE_INTERRUPT && !this.#reading && (await this.environment.screen.takeInterrupt()))
        throw new LimitError('Interrupted');
    });
  }

  /** Runs a command that may run other commands. */
  async nested(work: () => Promise<void>): Promise<void> {
    if (this.#nesting >= NESTING_MAX) throw new LimitError('E169: Command too recursive');
    this.#nesting++;
    try {
      await work();
    } finally {
      this.#nesting--;
    }
  }

  #startReading(): Promise<Input | undefined> {
    return (this.#reading ??= this.environment.screen.readInput(() => this.modes.draw(this)));
  }

  async #read(): Promise<Input> {
    await this.environment.screen.setUnsaved(this.buffer.isModified, () => ({
      name: this.file.name,
      text: `${this.buffer.lines().join('\n')}\n`,
    }));
    await this.environment.screen.setWantsCtrlV(this.mode === 'normal' && !this.commandLine);
    // Redraw if a read is still pending from a mapping that timed out, because that read won't draw again by itself.
    if (this.#reading) await this.modes.draw(this);
    const input = await this.#startReading();
    this.#reading = undefined;
    if (input === undefined) throw new Exit(1);
    await this.#pace.spend((WORK_PER_STEP + this.buffer.work) / WORK_PER_PACE_UNIT);
    this.#work = this.buffer.work = 0;
    return input;
  }

  #waitForKey(): Promise<boolean> {
    const timeout = this.environment.process.clock.sleep(this.options.timeoutlen);
    return Promise.race([this.#startReading().then(() => true), timeout.then(() => false)]);
  }
}
