/** A buffer holds the lines, the cursor, the marks and the undo history. Every edit goes through `splice`. */
import { fail } from './errors.ts';
import { checkSize, indentOf, lastColumn, type Position } from './text.ts';

/** One edit: the lines `removed` at `row` were replaced with `count` new lines. */
interface Edit {
  readonly row: number;
  readonly count: number;
  readonly removed: readonly string[];
  readonly wasEmpty: boolean;
}

/** The edits that one `u` reverts. The other fields hold the state before those edits. */
interface UndoStep {
  readonly edits: Edit[];
  readonly cursor: Position;
  readonly marks: ReadonlyMap<string, Position>;
  readonly version: number;
  size: number;
}

const UNDO_STEPS_MAX = 1_000;
const UNDO_CHARACTERS_MAX = 32_000_000;
const SPREAD_MAX = 10_000;
/** The marks that undo and redo restore. All other marks only move with their lines. */
const RESTORED_MARKS = /^[a-z<>]$/;

const sizeOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0);

/** Splices a list and returns it. It works in place, unless there are too many items to spread as arguments. */
function spliced<T>(list: T[], at: number, count: number, items: readonly T[]): T[] {
  if (items.length > SPREAD_MAX) return list.slice(0, at).concat(items, list.slice(at + count));
  list.splice(at, count, ...items);
  return list;
}

export class Buffer {
  cursor: Position = { row: 0, column: 0 };
  readonly marks = new Map<string, Position>();
  /** Whether the buffer has no lines at all. It's still displayed as one empty line. */
  isEmpty: boolean;
  /** The estimated cost of all reads and edits since the editor last reset this counter. A short line costs 1. */
  work = 0;
  version = 0;
  savedVersion = 0;
  /** The lines that `:global` still has to process. No flagged line is above row `first`. */
  flagged: { rows: boolean[]; first: number } | undefined;
  /** The original text of the most recently edited line, which `U` restores. */
  #original: { readonly row: number; readonly line: string; readonly column: number } | undefined;
  #lines: string[];
  #size: number;
  #lastVersion = 0;
  #openStep: UndoStep | undefined;
  readonly #undoSteps: UndoStep[] = [];
  readonly #redoSteps: UndoStep[] = [];

  constructor(
    lines: string[],
    private readonly isModifiable: () => boolean,
  ) {
    this.isEmpty = lines.length === 0;
    this.#lines = this.isEmpty ? [''] : lines;
    this.#size = sizeOf(this.#lines);
    checkSize(this.#size, lines.length);
  }

  get lastRow(): number {
    return this.#lines.length - 1;
  }

  get isModified(): boolean {
    return this.version !== this.savedVersion;
  }

  line(row: number): string {
    const line = this.#lines[row] ?? '';
    this.work += 1 + (line.length >> 6);
    return line;
  }

  lines(first = 0, last = this.lastRow): string[] {
    const lines = this.#lines.slice(first, last + 1);
    this.work += lines.length + (sizeOf(lines) >> 6);
    return lines;
  }

  firstNonBlank(row: number): Position {
    const line = this.line(row);
    return { row, column: Math.min(indentOf(line).length, lastColumn(line)) };
  }

  endOf(row: number): Position {
    return { row, column: this.line(row).length };
  }

  between(start: Position, end: Position): string[] {
    const lines = this.lines(start.row, end.row);
    lines.push(lines.pop()!.slice(0, end.column));
    lines[0] = lines[0]!.slice(start.column);
    return lines;
  }

  splice(row: number, count: number, lines: readonly string[]): void {
    if (!this.isModifiable()) fail("E21: Cannot make changes, 'modifiable' is off");
    const step = this.#openStep ?? this.#newStep();
    const isEmptied = lines.length === 0 && count > this.lastRow;
    const edit = this.#apply(row, count, isEmptied ? [''] : lines, isEmptied);
    if (!this.#openStep) this.#beginStep(step);
    if (count === 1 && lines.length === 1 && this.#original?.row !== row)
      this.#original = { row, line: edit.removed[0]!, column: this.cursor.column };
    const previous = step.edits.at(-1);
    const isCovered = previous && count === 1 && edit.count === 1 && row >= previous.row && row < previous.row + previous.count;
    if (!isCovered) {
      step.edits.push(edit);
      step.size += sizeOf(edit.removed);
    }
    this.version = ++this.#lastVersion;
    this.marks.set('.', { row, column: 0 });
  }

  setLine(row: number, line: string): void {
    this.splice(row, 1, [line]);
  }

  /** Replaces the text between two positions, and returns the end of the new text. */
  replace(start: Position, end: Position, text: string): Position {
    const lines = text.split('\n');
    lines[0] = this.line(start.row).slice(0, start.column) + lines[0];
    const after = { row: start.row + lines.length - 1, column: lines.at(-1)!.length };
    lines.push(lines.pop() + this.line(end.row).slice(end.column));
    this.splice(start.row, end.row - start.row + 1, lines);
    this.marks.set('.', start);
    return after;
  }

  /** Opens an undo step. Some commands need one even if they change nothing, so that a following `u` doesn't revert an earlier change. */
  startStep(): void {
    if (!this.#openStep) this.#beginStep(this.#newStep());
  }

  /** Closes the undo step, so that the next edit starts a new one. */
  endStep(): void {
    this.#openStep = undefined;
  }

  /** Implements `U`, which reverts the latest edits within one line. That counts as an edit too, so a second `U` brings them back. */
  restoreLine(): void {
    const { row, line, column } = this.#original ?? fail();
    this.#original = undefined;
    this.setLine(row, line);
    this.cursor = { row, column };
  }

  /** Undoes or redoes one step. Returns false if there is none. */
  undoOrRedo(direction: 'undo' | 'redo'): boolean {
    this.endStep();
    const step = (direction === 'undo' ? this.#undoSteps : this.#redoSteps).pop();
    if (!step) return false;
    (direction === 'undo' ? this.#redoSteps : this.#undoSteps).push(this.#revert(step));
    this.marks.set('.', { row: (step.edits[0] ?? step.cursor).row, column: 0 });
    this.cursor = this.#cursorAfterReverting(step);
    return true;
  }

  /** Restores the state before a step. Returns the inverse step, for redo. */
  #revert(step: UndoStep): UndoStep {
    const present = this.#newStep();
    const edits = step.edits.toReversed().map(({ row, count, removed, wasEmpty }) => this.#apply(row, count, removed, wasEmpty));
    for (const [name, position] of step.marks) if (RESTORED_MARKS.test(name)) this.marks.set(name, position);
    this.version = step.version;
    // Keep the step's size, so that it counts toward the undo limit again after a redo.
    return { ...present, edits, cursor: step.cursor, size: step.size };
  }

  /**
   * Returns the cursor position after an undo. Each edit suggests a row: the saved cursor's row if the edit is within a line of it, and
   * otherwise the edit's first restored row. The topmost of these rows wins.
   */
  #cursorAfterReverting({ edits, cursor }: UndoStep): Position {
    const touchesCursor = ({ row, removed }: Edit): boolean => cursor.row >= row - 1 && cursor.row <= row + removed.length;
    const rows = edits.flatMap((edit) => (touchesCursor(edit) ? [cursor.row] : edit.removed.length > 0 ? [edit.row] : []));
    const row = rows.length > 0 ? rows.reduce((a, b) => Math.min(a, b)) : (edits[0] ?? cursor).row;
    if (row > this.lastRow) return { row: this.lastRow, column: 0 };
    return row === cursor.row ? cursor : this.firstNonBlank(row);
  }

  #newStep(): UndoStep {
    return { edits: [], cursor: this.cursor, marks: new Map(this.marks), version: this.version, size: 0 };
  }

  #beginStep(step: UndoStep): void {
    let size = 0;
    const oldest = this.#undoSteps.findLastIndex((one) => (size += one.size) > UNDO_CHARACTERS_MAX);
    this.#undoSteps.splice(0, Math.max(oldest, this.#undoSteps.length + 1 - UNDO_STEPS_MAX));
    this.#undoSteps.push((this.#openStep = step));
    this.#redoSteps.length = 0;
  }

  #apply(row: number, count: number, lines: readonly string[], isEmpty: boolean): Edit {
    const edit = { row, count: lines.length, removed: this.#lines.slice(row, row + count), wasEmpty: this.isEmpty };
    const added = sizeOf(lines);
    const size = this.#size + added - sizeOf(edit.removed);
    const growth = lines.length - count;
    checkSize(size, this.#lines.length + growth);
    this.#lines = spliced(this.#lines, row, count, lines);
    this.#size = size;
    if (count !== 1 || growth !== 0) this.#original = undefined;
    this.isEmpty = isEmpty;
    this.work += 16 + lines.length + count + (added >> 3);
    if (isEmpty) this.#moveMarks(0, -count);
    else if (growth !== 0) this.#moveMarks(row + Math.min(count, lines.length), growth);
    return edit;
  }

  #moveMarks(row: number, growth: number): void {
    const deleted = Math.max(0, -growth);
    this.work += (this.#lines.length - row) >> 7;
    for (const [name, mark] of this.marks) {
      if (mark.row >= row + deleted) this.marks.set(name, { ...mark, row: mark.row + growth });
      else if (mark.row >= row && /^[a-z'^]$/i.test(name)) this.marks.delete(name);
      else if (mark.row >= row) this.marks.set(name, { ...mark, row });
    }
    if (!this.flagged) return;
    this.flagged.rows = spliced(this.flagged.rows, row, deleted, new Array<boolean>(Math.max(0, growth)).fill(false));
    if (this.flagged.first > row) this.flagged.first = Math.max(row, this.flagged.first + growth);
  }
}
