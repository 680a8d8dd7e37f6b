/** Text objects select words, paragraphs, quoted strings and brackets around the cursor. */
import type { Editor } from './editor.ts';
import { fail, unsupportedPrefix } from './errors.ts';
import type { Target } from './motions.ts';
import { Scanner, unmatchedBracket } from './scanner.ts';
import { blanksBefore, compare, indentOf, isBlank, ordered, withoutIndent, type Position } from './text.ts';
import { wordObject } from './word-objects.ts';

/** Returns the selection's anchor if it spans more than one character, in which case a text object extends it. */
const anchorOf = ({ visual, cursor }: Editor): Position | undefined =>
  visual && compare(visual.anchor, cursor) !== 0 ? visual.anchor : undefined;

function paragraphs({ buffer, cursor, visual }: Editor, count: number, isAround: boolean): Target {
  const isGap = (row: number): boolean => withoutIndent(buffer.line(row)) === '';
  const edgeOfRun = (row: number, step: number): number => {
    while (row + step >= 0 && row + step <= buffer.lastRow && isGap(row + step) === isGap(row)) row += step;
    return row;
  };
  let first = edgeOfRun(cursor.row, -1);
  const isExtended = visual && (visual.anchor.row !== cursor.row || (visual.shape === 'lines' && first === cursor.row));
  const anchor = isExtended ? visual.anchor : undefined;
  const [direction, edge] = anchor && anchor.row > cursor.row ? [-1, 0] : [1, buffer.lastRow];
  let last = anchor ? cursor.row : first - 1;
  for (let done = 0; done < count; done++) {
    if (last === edge) fail();
    last = edgeOfRun(last + direction, direction);
    if (isAround && last !== edge) last = edgeOfRun(last + direction, direction);
    else if (isAround && isGap(first) && !anchor) fail();
  }
  if (isAround && !isGap(first) && !isGap(last) && first > 0) first = edgeOfRun(first - 1, -1);
  return { from: anchor ?? { row: first, column: 0 }, to: { row: last, column: 0 }, reach: 'lines' };
}

function quoted({ line, cursor: { row, column } }: Editor, count: number, isAround: boolean, quote: string): Target {
  const quotes = [...line.matchAll(/\\.|["'`]/g)].filter(([text]) => text === quote).map(({ index }) => index);
  const own = quotes.indexOf(column);
  const first =
    own >= 0
      ? own - (own % 2)
      : Math.max(
          0,
          quotes.findLastIndex((at) => at < column),
        );
  let start = quotes[first] ?? fail();
  let end = (quotes[first + 1] ?? fail()) + 1;
  if (isAround && isBlank(line[end])) end += indentOf(line.slice(end)).length;
  else if (isAround) start = blanksBefore(line, start);
  else if (count < 2) [start, end] = [start + 1, end - 1];
  return { from: { row, column: start }, to: { row, column: end }, reach: 'exclusive' };
}

function insideBrackets(editor: Editor, open: Position, close: Position): Target {
  const scanner = new Scanner(editor.buffer, open);
  scanner.stepToCharacter(1);
  const isOnOwnLine = close.column === indentOf(editor.buffer.line(close.row)).length;
  return { from: scanner.position, to: isOnOwnLine ? { row: close.row, column: 0 } : close, reach: 'exclusive' };
}

function brackets(editor: Editor, count: number, isAround: boolean, pair: string): Target {
  const { buffer, cursor, line } = editor;
  const anchor = anchorOf(editor);
  const [start, end] = ordered(anchor ?? cursor, cursor);
  let open = !anchor && pair === '{}' && cursor.column < indentOf(line).length ? buffer.firstNonBlank(cursor.row) : start;
  if (!anchor && line[open.column] === pair[0]) open = editor.after(open);
  // If the cursor isn't inside such brackets, use the next pair after it.
  const isInside = unmatchedBracket(buffer, open, pair, -1, false);
  for (let done = 1; ; done++) {
    open =
      (isInside ? unmatchedBracket(buffer, open, pair, -1, false) : unmatchedBracket(buffer, open, pair[1]! + pair[0], 1, false)) ?? fail();
    if (done < count) continue;
    const close = unmatchedBracket(buffer, open, pair, 1) ?? fail();
    if (isAround) return { from: open, to: close, reach: 'inclusive' };
    const inner = insideBrackets(editor, open, close);
    if (!anchor || compare(inner.from!, start) < 0 || compare(inner.to, editor.after(end)) > 0) return inner;
  }
}

/** Reads the key after `i` or `a`, and returns that object. */
export async function readTextObject(editor: Editor, key: string, count: number): Promise<Target> {
  const kind = await editor.keyboard.character();
  const isAround = key === 'a';
  const pair = ['()b', '{}B', '[]', '<>'].find((names) => names.includes(kind));
  editor.wantedCell = undefined;
  if (pair) {
    const target = brackets(editor, count, isAround, pair.slice(0, 2));
    editor.visual &&= { ...editor.visual, shape: 'characters' };
    return target;
  }
  if (kind === 'w' || kind === 'W') return wordObject(editor, anchorOf(editor), count, isAround, kind === 'W');
  if (kind === 'p') return paragraphs(editor, count, isAround);
  if ('"\'`'.includes(kind)) return quoted(editor, count, isAround, kind);
  return kind === 's' || kind === 't' ? unsupportedPrefix(key + kind) : fail();
}
