/**
 * Positions a lesson's marks (numbered highlights on command output) in one terminal, and scrolls to them. They're drawn as an overlay, so
 * the terminal's text never changes.
 */
import type { Terminal } from '@xterm/xterm';
import { terminalTexts } from '#texts/en/terminal.ts';
import type { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
import { markedText, type MarkMatch, type TerminalMark } from '../../../state/terminals/terminal-mark.ts';
import { createFrameBatch } from '../../../state/updates/frame-batch.ts';
import { cellsOf, OutputRows, type Cells, type LineRows } from './output-rows.ts';
import type { ScreenSize } from './screen-size.ts';
import type { TableWidth } from './table-width.ts';

/** Only the outputs of this many commands can have marks. */
const OUTPUTS_MAX = 50;

type Direction = 'up' | 'down' | 'left' | 'right';
type MarkedLine = LineRows & { readonly words: MarkMatch };

interface Output {
  readonly rows: OutputRows;
  readonly tables: TableWidth;
}

/** The marks to draw. Rows are counted from the top of the viewport. */
export interface MarksInView {
  readonly cellPx: ScreenSize['cellPx'];
  readonly firstColumn: number;
  readonly highlights: readonly (Cells & { readonly number: number; readonly text: string; readonly isFirstRow: boolean })[];
  /** Each mark in this terminal, with the direction to scroll if it's out of view. */
  readonly marks: readonly { readonly mark: TerminalMark; readonly direction: Direction | undefined }[];
  /** Set if a marked output starts above the viewport. */
  readonly earlier: { readonly command: ShellCommand; readonly rows: number } | undefined;
}

export class ScreenMarks {
  readonly #terminal: Terminal;
  readonly #size: ScreenSize;
  readonly #outputs = new Map<ShellCommand | undefined, Output>();
  /** Everything above the first command, which is where a resumed shell shows its earlier output. */
  readonly #earlier: Output;
  readonly #batch = createFrameBatch(() => this.#draw());
  #marks: readonly TerminalMark[] = [];
  #onDraw: ((view: MarksInView) => void) | undefined;
  /** The mark to keep in view when the terminal is resized, until the learner scrolls or types. */
  #held: TerminalMark | undefined;
  /** The latest command, whose marks are scrolled into view automatically. It's cleared when the learner types something else. */
  #followed: ShellCommand | undefined;

  constructor(terminal: Terminal, element: HTMLElement, size: ScreenSize) {
    this.#terminal = terminal;
    this.#size = size;
    this.#earlier = { rows: new OutputRows(terminal), tables: size.tables };
    terminal.onRender(() => this.#draw());
    element.addEventListener('scroll', () => this.#draw());
    for (const type of ['wheel', 'pointerdown', 'keydown', 'focusin'])
      element.addEventListener(type, () => (this.#held = undefined), { capture: true, passive: true });
  }

  onStart(command: ShellCommand): void {
    if (this.#held) this.#terminal.scrollToBottom();
    [this.#held, this.#followed] = [undefined, command];
    if (!this.#earlier.rows.isFinished) this.#earlier.rows.finish();
    this.#outputs.set(command, { rows: new OutputRows(this.#terminal), tables: this.#size.tables });
    if (this.#outputs.size <= OUTPUTS_MAX) return;
    const [oldest] = this.#outputs.keys();
    this.#outputs.get(oldest)?.rows.dispose();
    this.#outputs.delete(oldest);
  }

  onEnd(command: ShellCommand): void {
    this.#outputs.get(command)?.rows.finish();
  }

  /**
   * Stops keeping a mark in view, and scrolls back to the prompt. It also ends automatic scrolling to the latest command's marks, unless
   * `keys` is Ctrl+C, because that's how the learner ends a watch before reading its marks.
   */
  release(keys = ''): void {
    if (this.#held) this.#terminal.scrollToBottom();
    this.#held = undefined;
    if (keys !== '\x03') this.#followed = undefined;
  }

  /** Replaces the marks. Marks on another terminal's commands are ignored. */
  show(marks: readonly TerminalMark[], onDraw?: (view: MarksInView) => void): void {
    this.#marks = marks;
    this.#onDraw = onDraw;
    const held = marks.find(({ number, command }) => number === this.#held?.number && command === this.#held.command);
    if (this.#held && !held) this.#terminal.scrollToBottom();
    this.#held = held;
    if (onDraw) this.redraw();
    else this.#describeRows([]);
  }

  redraw(): void {
    if (this.#onDraw) this.#batch.request();
  }

  /**
   * Scrolls to a mark, and returns whether it still exists. An automatic scroll (`isChosen` is false) is skipped once the learner has typed
   * again.
   */
  reveal(mark: TerminalMark, isChosen: boolean): boolean {
    if (this.#linesOf(mark).length === 0) return false;
    if (!isChosen && mark.command !== this.#followed) return true;
    if (isChosen) this.#size.widen(this.#outputOf(mark.command)!.tables.columns);
    this.#held = mark;
    this.#batch.request();
    return true;
  }

  /** Scrolls to the line in which a command was entered. */
  revealStart(command: ShellCommand): void {
    this.#held = undefined;
    this.#terminal.scrollToLine(Math.max(0, (this.#outputs.get(command)?.rows.firstRow ?? 0) - 1));
  }

  /** Returns the notes that the transcript appends to marked lines, keyed by each line's last row. */
  notes(): ReadonlyMap<number, string> {
    const notes = new Map<number, string>();
    for (const mark of this.#marks)
      for (const { to, words } of this.#linesOf(mark))
        notes.set(to - 1, `${notes.get(to - 1) ?? ''}  [${terminalTexts().marks.name(mark.number, markedText(words))}]`);
    return notes;
  }

  close(): void {
    this.#batch.cancel();
    this.#onDraw = undefined;
  }

  #outputOf(command: ShellCommand | undefined): Output | undefined {
    return command?.isRestored ? this.#earlier : this.#outputs.get(command);
  }

  #linesOf({ command, found }: TerminalMark): MarkedLine[] {
    const rows = found.length > 0 ? this.#outputOf(command)?.rows : undefined;
    rows?.update();
    return found.flatMap((words) => {
      const line = rows?.find(words);
      return line ? { ...line, words } : [];
    });
  }

  #scrollTo(mark: TerminalMark): void {
    const terminal = this.#terminal;
    const [line] = this.#linesOf(mark);
    const [cells] = line ? cellsOf(terminal, line, line.words) : [];
    if (!cells) return;
    const { baseY, viewportY } = terminal.buffer.active;
    const commandRow = this.#outputOf(mark.command)!.rows.firstRow - 1;
    // Scroll to the bottom if the mark is visible there. Otherwise, start at the command if that fits, so that its table's headings are
    // visible.
    const fitsWithCommand = line!.to - commandRow <= Math.ceil((terminal.rows * 2) / 3);
    const top = cells.row > baseY ? baseY : Math.max(0, fitsWithCommand ? commandRow : cells.row - Math.floor(terminal.rows / 3));
    this.#size.showColumns(cells.start, cells.end);
    if (top !== viewportY) terminal.scrollToLine(top);
    // Don't pin a running command's mark at the bottom, so that a watch keeps showing its newest lines.
    else if (mark.command?.isRunning && top === baseY) this.#held = undefined;
  }

  #draw(): void {
    if (this.#held) this.#scrollTo(this.#held);
    if (!this.#onDraw) return;
    const terminal = this.#terminal;
    const top = terminal.buffer.active.viewportY;
    const { shownColumns, cellPx } = this.#size;
    const highlights: MarksInView['highlights'][number][] = [];
    let earlier: MarksInView['earlier'];
    const marks = this.#marks.flatMap((mark) => {
      const lines = this.#linesOf(mark);
      if (lines.length === 0) return [];
      const near = lines
        .filter(({ from, to }) => to > top && from < top + terminal.rows)
        .flatMap((line) =>
          cellsOf(terminal, line, line.words).map((cells, at) => ({
            ...cells,
            row: cells.row - top,
            number: mark.number,
            text: markedText(line.words),
            isFirstRow: at === 0,
          })),
        );
      const shown = near.filter(({ row }) => row >= 0 && row < terminal.rows);
      highlights.push(...shown);
      const { firstRow, lastRow } = this.#outputOf(mark.command)!.rows;
      if (top - firstRow > 1 && lastRow > top && !mark.command!.isRestored) earlier = { command: mark.command!, rows: top - firstRow };
      const upOrDown = (near[0]?.row ?? lines[0]!.from - top) < 0 ? 'up' : 'down';
      return { mark, direction: shown[0] ? sideOf(shown[0], shownColumns) : upOrDown } as const;
    });
    this.#describeRows(highlights);
    this.#onDraw({ cellPx, firstColumn: shownColumns.start, highlights, marks, earlier });
  }

  /** Labels the marked rows for screen readers. In screen reader mode, xterm has a list item for each visible row. */
  #describeRows(highlights: MarksInView['highlights']): void {
    if (!this.#terminal.options.screenReaderMode) return;
    this.#terminal.element?.querySelectorAll('[role=listitem]').forEach((item, at) => {
      const names = highlights.filter(({ row }) => row === at).map(({ number, text }) => terminalTexts().marks.name(number, text));
      if (names.length > 0) item.setAttribute('aria-description', names.join(', '));
      else item.removeAttribute('aria-description');
    });
  }
}

/**
 * Returns the side on which cells are scrolled out of view, if any. Text wider than the view counts as visible once it starts at the left
 * edge.
 */
function sideOf({ start, end }: Cells, shown: ScreenSize['shownColumns']): Direction | undefined {
  if (start < Math.floor(shown.start)) return 'left';
  return end > shown.end && start > Math.ceil(shown.start) ? 'right' : undefined;
}
