/**
 * The text objects `iw`, `aw`, `iW` and `aW`. A line consists of runs of characters of one class, and an empty line is one blank run.
 * An object covers `count` adjoining pieces. For `iw`, a piece is a run. For `aw`, it's a word with the blanks on one side.
 */
import type { Buffer } from './buffer.ts';
import type { Editor } from './editor.ts';
import { fail } from './errors.ts';
import type { Target } from './motions.ts';
import { characterAt, classOf, compare, lastColumn, nextColumn, previousColumn, type Direction, type Position } from './text.ts';

/** A position that carries its line, so that a long line is read only once. */
interface Place extends Position {
  readonly line: string;
}

const TEXT_START: Position = { row: 0, column: 0 };

const positionOf = ({ row, column }: Place): Position => ({ row, column });
const isOnBlank = ({ line, column }: Place): boolean => classOf(characterAt(line, column)) === 'blank';

/** Finds the ends of runs and pieces in one direction. */
class Runs {
  constructor(
    private readonly buffer: Buffer,
    private readonly direction: Direction,
    private readonly isBig: boolean,
  ) {}

  /** Returns the adjoining character in the same line. */
  beside({ row, column, line }: Place): Place | undefined {
    this.buffer.work++;
    const next = this.direction > 0 ? nextColumn(line, column) : previousColumn(line, column);
    return next !== column && next < line.length ? { row, column: next, line } : undefined;
  }

  /** Returns the adjoining position, which may be in another line. */
  beyond(place: Place): Place | undefined {
    const next = this.beside(place);
    const row = place.row + this.direction;
    if (next || row < 0 || row > this.buffer.lastRow) return next;
    const line = this.buffer.line(row);
    return { row, column: this.direction > 0 ? 0 : lastColumn(line), line };
  }

  endOfRun(place: Place): Place {
    const kindOf = this.isBig ? isOnBlank : ({ line, column }: Place) => classOf(characterAt(line, column));
    const kind = kindOf(place);
    for (let next = this.beside(place); next && kindOf(next) === kind; next = this.beside(next)) place = next;
    return place;
  }

  /** Extends a position over any adjoining blanks in its line. */
  withBlanks(place: Place): Place {
    const next = this.beside(place);
    return next && isOnBlank(next) ? this.endOfRun(next) : place;
  }

  /** Returns the end of one `aw`: a word and its trailing blanks, or leading blanks and then a word or an empty line. */
  endOfSpacedWord(start: Place): Place | undefined {
    if (!isOnBlank(start)) return this.withBlanks(this.endOfRun(start));
    let place = this.beyond(start);
    while (place?.line && isOnBlank(place)) place = this.beyond(place);
    if (place) return this.endOfRun(place);
    // Only blanks are left. As in Vim, they count as an object at the start of the text, but not at its end.
    return this.direction < 0 ? { ...TEXT_START, line: this.buffer.line(0) } : undefined;
  }
}

/** Returns the object at the cursor. With the `anchor` of a selection, it extends that selection away from the anchor. */
export function wordObject(
  { buffer, visual }: Editor,
  anchor: Position | undefined,
  count: number,
  isAround: boolean,
  isBig: boolean,
): Target {
  const cursor = { ...buffer.cursor, line: buffer.line(buffer.cursor.row) };
  const [forward, backward] = [new Runs(buffer, 1, isBig), new Runs(buffer, -1, isBig)];
  const failAtEdge = (runs: Runs): never => {
    buffer.cursor = runs === forward ? { row: buffer.lastRow, column: buffer.line(buffer.lastRow).length } : TEXT_START;
    return fail();
  };

  let first = anchor ? cursor : backward.endOfRun(cursor);
  let last = first;
  let reach: Target['reach'] = 'inclusive';
  for (let piece = 0; piece < count; piece++) {
    const runs = visual && compare(last, anchor ?? first) < 0 ? backward : forward;
    const isFirst = piece === 0 && !anchor;
    const start = isFirst ? first : (runs.beyond(last) ?? failAtEdge(runs));
    last = isAround ? (runs.endOfSpacedWord(start) ?? failAtEdge(runs)) : runs.endOfRun(start);
    if (runs === backward) {
      // Copy two quirks of Vim when extending backward. The command fails if it starts on the text's first character. And if `iw` on blanks
      // or `aw` on a word would reach that character, it stops one short.
      if (compare(start, TEXT_START) === 0) failAtEdge(runs);
      if (compare(last, TEXT_START) === 0 && isOnBlank(start) !== isAround) last = forward.beside(last)!;
    } else if (!isAround && start.column === start.line.length) {
      // The position has no character, as on an empty line. As in Vim, the first `iw` then steps back, except from an empty line that isn't
      // the last. A later repetition extends into the next line.
      if (!isFirst) last = forward.beyond(start) ?? start;
      else if (start.line !== '' || start.row === buffer.lastRow) last = backward.beyond(start) ?? start;
      if (!isFirst && !visual && piece === count - 1) reach = 'exclusive';
    }
  }

  // If the object has no blanks at either end, `aw` includes the preceding ones, unless they're the line's indentation.
  if (isAround && !anchor && !isOnBlank(first) && !isOnBlank(last)) {
    const widened = backward.withBlanks(first);
    if (widened.column > 0) first = widened;
  }
  return { from: anchor ?? positionOf(first), to: positionOf(last), reach };
}
