/** A full-screen program reads keys one by one, and draws whole rows on the alternate screen. */
import { RAW_INPUT, type Process, type Stop, type Terminal } from '#host';
import { textWidth, truncateToWidth, ignoreFailure } from '#stdlib';
import { draftMark, editorMark, type EditorProperty } from '../command-marks.ts';
import { BRACKETED_PASTE_ON, keyName, KeyReader, PASTE_START, type Input } from './keys.ts';
import { resolvePath } from '../paths.ts';

export type { Input };

/**
 * Shows the cursor and enables bracketed paste in one sequence. The page would mistake a separate `BRACKETED_PASTE_ON` for a shell prompt.
 */
const CURSOR_AND_BRACKETED_PASTE_ON = '\x1b[?25;2004h';

/** A run of text in one style. `style` holds SGR parameters, such as `36` for cyan. */
export interface Span {
  readonly text: string;
  readonly isInverse?: boolean;
  readonly style?: string | undefined;
}

export type Row = string | readonly Span[];

/** The keyboard and display of a full-screen program. */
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
  /** Reads a key or a paste on the normal screen, as the last step inside `suspend`. */
  readSuspended(): Promise<Input | undefined>;
  /** Returns whether Ctrl+C has been typed ahead, without waiting. If so, it drops the keys up to there. */
  takeInterrupt(): Promise<boolean>;
  /** Stops the program as Ctrl+Z does, and returns after `fg`. */
  stop(): Promise<void>;
  /** Reports whether there is unsaved text. After a short delay, it calls `draft` and sends that text to the page, which stores it. */
  setUnsaved(isUnsaved: boolean, draft?: Draft): Promise<void>;
  /** Reports whether the program needs Ctrl+V as a key. Otherwise the page pastes with it. */
  setWantsCtrlV(isWanted: boolean): Promise<void>;
  /** Draws all rows and puts the cursor (0-based). */
  draw(lines: readonly Row[], cursor: { readonly row: number; readonly column: number }): Promise<void>;
}

/** Renders a row as terminal output. A full row gets no erase sequence, because that would remove its last character. */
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

type Draft = () => { readonly name: string; readonly text: string };

/**
 * How often an editor sends its unsaved text to the page. Each report has the whole text, so a long text is sent less often, and one above
 * `lengthMax` never.
 */
const DRAFT = { afterMs: 250, charactersPerMs: 200, lengthMax: 2 * 1024 ** 2 };

class FullScreen implements Screen {
  readonly #keys: KeyReader;
  readonly #reported: Record<EditorProperty, boolean> = { unsaved: false, 'ctrl-v': false };
  /** Restores the terminal's mode. It's set only while the program has the screen. */
  #restoreMode: Stop | undefined;
  /** The rest of a paste that is being read key by key, in reverse order. */
  #pasted: string[] = [];

  readonly #draftId: string;
  #draftText: string | undefined;
  #cancelDraft: Stop | undefined;

  constructor(
    private readonly terminal: Terminal,
    private readonly process: Process,
  ) {
    this.#draftId = `${process.pid}-${process.clock.wallMs()}`;
    this.#keys = new KeyReader(terminal);
  }

  get columns(): number {
    return this.terminal.columns;
  }

  get rows(): number {
    return this.terminal.rows;
  }

  async enter(): Promise<void> {
    await this.terminal.untilForeground();
    this.#restoreMode = this.terminal.borrow(RAW_INPUT);
    await this.terminal.output.write(`\x1b[?1049h${BRACKETED_PASTE_ON}`);
  }

  leave(): void {
    this.#keys.release();
    this.#restoreMode?.();
    this.#restoreMode = undefined;
    this.#reported['ctrl-v'] = false;
  }

  key(): Promise<string | undefined> {
    return this.drawAndRead(() => Promise.resolve());
  }

  async drawAndRead(draw: () => Promise<void>): Promise<string | undefined> {
    while (this.#pasted.length === 0) {
      const input = await this.readInput(draw);
      if (typeof input !== 'object') return input;
      // Strip control characters from a paste, so that they can't trigger commands.
      this.#pasted = [...input.paste.replace(/[^\P{Cc}\n\t]/gu, '')].reverse();
    }
    return keyName(this.#pasted.pop()!);
  }

  readInput(draw: () => Promise<void>): Promise<Input | undefined> {
    return this.#keys.read(draw);
  }

  async suspend<T>(work: () => Promise<T>): Promise<T> {
    this.leave();
    return work().finally(() => this.enter());
  }

  async readSuspended(): Promise<Input | undefined> {
    const restoreMode = this.terminal.borrow(RAW_INPUT);
    await this.terminal.output.write(CURSOR_AND_BRACKETED_PASTE_ON);
    return this.readInput(() => Promise.resolve()).finally(restoreMode);
  }

  async takeInterrupt(): Promise<boolean> {
    if (!this.#restoreMode || !this.terminal.hasInput) return false;
    this.#keys.release();
    const keys = (await this.terminal.read()) ?? '';
    // Look for Ctrl+C only before a paste. Inside a paste it's text, and the paste must not be dropped.
    const at = keys.split(PASTE_START, 1)[0]!.indexOf('\x03');
    this.terminal.unread(keys.slice(at + 1));
    return at >= 0;
  }

  stop(): Promise<void> {
    // The empty write doesn't complete while the process is stopped, so it waits until the job is continued, as with `fg`.
    return this.suspend(() => (this.terminal.stopJob(), this.terminal.output.write('')));
  }

  async setUnsaved(isUnsaved: boolean, draft?: Draft): Promise<void> {
    const delayMs = DRAFT.afterMs + (this.#draftText?.length ?? 0) / DRAFT.charactersPerMs;
    if (!isUnsaved) await this.#reportDraft(undefined);
    else
      this.#cancelDraft ??= this.process.clock.after(
        delayMs,
        () => void ignoreFailure(this.#reportDraft(draft?.()), 'the next read notices a closed terminal'),
      );
    await this.#report('unsaved', isUnsaved);
  }

  async #reportDraft(draft: ReturnType<Draft> | undefined): Promise<void> {
    this.#cancelDraft?.();
    this.#cancelDraft = undefined;
    if (draft?.text === this.#draftText) return;
    this.#draftText = draft?.text;
    const resolved = draft?.name ? { ...draft, name: resolvePath(this.process.cwd, draft.name) } : draft;
    if (!draft || draft.text.length <= DRAFT.lengthMax) await this.terminal.output.write(draftMark(this.#draftId, resolved));
  }

  setWantsCtrlV(isWanted: boolean): Promise<void> {
    return this.#report('ctrl-v', isWanted);
  }

  async #report(property: EditorProperty, value: boolean): Promise<void> {
    if (this.#reported[property] === value) return;
    this.#reported[property] = value;
    await this.terminal.output.write(editorMark(property, value));
  }

  draw(lines: readonly Row[], cursor: { readonly row: number; readonly column: number }): Promise<void> {
    const rows = Array.from({ length: this.rows }, (_, at) => `\x1b[${at + 1};1H${rowText(lines[at] ?? '', this.columns)}`);
    return this.terminal.output.write(`\x1b[?25l${rows.join('')}\x1b[${cursor.row + 1};${cursor.column + 1}H\x1b[?25h`);
  }
}

/** Runs a full-screen program, and then gives the terminal back. It returns undefined if the process has no terminal. */
export async function withScreen<T>(process: Process, use: (screen: Screen) => Promise<T>): Promise<T | undefined> {
  if (!process.terminal) return undefined;
  const screen = new FullScreen(process.terminal, process);
  await screen.enter();
  try {
    return await use(screen);
  } finally {
    await screen.setUnsaved(false);
    screen.leave();
  }
}
