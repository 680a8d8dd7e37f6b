/** Vim's motions, such as `w` and `G`. Each computes the position that the cursor moves to, or that an operator's region extends to. */
import { truncateToWidth } from '#stdlib';
import { readCommandLine } from './command-line.ts';
import type { Editor } from './editor.ts';
import { fail, unsupported } from './errors.ts';
import { keyTable } from './key-names.ts';
import { splitPattern } from './pattern.ts';
import { Scanner, unmatchedBracket } from './scanner.ts';
import { findNext, usePattern, wordAtCursor } from './search.ts';
import { blanksBefore, clamp, compare, type Direction, type Position } from './text.ts';
import { bottomRow, cursorRows, textColumns } from './viewport.ts';

export interface Target {
  readonly to: Position;
  /** The start of the region. Only text objects set it. */
  readonly from?: Position;
  /**
   * Whether the region includes its end. `exact` is like `exclusive`, but without Vim's rule that moves an end in column 0 back to the
   * previous line.
   */
  readonly reach: 'exclusive' | 'exact' | 'inclusive' | 'lines';
  readonly isJump?: boolean;
  readonly wantedCell?: number;
}

export interface MotionRequest {
  readonly key: string;
  readonly count: number;
  readonly hasCount: boolean;
  readonly operator?: string | undefined;
}

type Motion = (editor: Editor, request: MotionRequest) => Target | Promise<Target>;

/** Returns the row `distance` away from the cursor, clamped to the buffer. It fails if the cursor can't move at all. */
function rowAway({ cursor, buffer }: Editor, distance: number): number {
  const row = clamp(cursor.row + distance, 0, buffer.lastRow);
  return distance !== 0 && row === cursor.row ? fail() : row;
}

const toLine = ({ buffer }: Editor, row: number, isJump = false): Target => ({
  to: buffer.firstNonBlank(clamp(row, 0, buffer.lastRow)),
  reach: 'lines',
  isJump,
});

function vertical(editor: Editor, distance: number): Target {
  const wantedCell = editor.wantedCell ?? editor.cursorCell;
  return { to: editor.atCell(rowAway(editor, distance), wantedCell), reach: 'lines', wantedCell };
}

const screenRows: Motion = (editor, { key, count }) => {
  const direction = key === 'gj' ? 1 : -1;
  if (!editor.options.wrap) return vertical(editor, count * direction);
  const width = textColumns(editor);
  const lastPart = (row: number): number => Math.floor(Math.max(0, editor.cellOf(editor.buffer.endOf(row)) - 1) / width);
  let { row } = editor.cursor;
  let part = Math.floor(editor.cursorCell / width) + count * direction;
  while (part < 0 && row > 0) part += lastPart(--row) + 1;
  while (part > lastPart(row) && row < editor.buffer.lastRow) part -= lastPart(row++) + 1;
  const offset = editor.wantedCell === Infinity ? width - 1 : (editor.wantedCell ?? editor.cursorCell) % width;
  const cell = clamp(part, 0, lastPart(row)) * width + offset;
  const to = editor.atCell(row, cell);
  return compare(to, editor.cursor) === 0
    ? fail()
    : { to, reach: 'exclusive', wantedCell: editor.wantedCell === Infinity ? Infinity : cell };
};

const horizontal: Motion = (editor, { key, count, operator }) => {
  const direction = key === 'l' || key === ' ' ? 1 : -1;
  const wraps = key === ' ' || key === 'backspace';
  const takesLineBreak = direction < 0 && (operator === 'd' || operator === 'c');
  const scanner = new Scanner(editor.buffer, editor.cursor);
  for (let done = 0; done < count; done++) {
    if (!wraps && (direction > 0 ? scanner.isAtLineEnd : scanner.column === 0)) break;
    const visitsLineEnd = !wraps || editor.visual || takesLineBreak || (operator && direction > 0);
    if (!(visitsLineEnd ? scanner.step(direction) : scanner.stepToCharacter(direction))) break;
  }
  if (!operator && compare(editor.clamped(scanner.position), editor.cursor) === 0) fail();
  return { to: scanner.position, reach: takesLineBreak && editor.buffer.line(scanner.row) ? 'exact' : 'exclusive' };
};

const wordForward: Motion = (editor, { key, count, operator }) => {
  const scanner = new Scanner(editor.buffer, editor.cursor, key < 'a');
  // Unlike `dw`, `cw` doesn't include the blanks after the word.
  const isChange = operator === 'c' && /w/i.test(key) && !scanner.isOnBlank;
  const isToEnd = isChange || /e/i.test(key);
  for (let done = 0; done < count; done++) {
    if (isToEnd ? scanner.nextWordEnd(isChange && done === 0) : scanner.nextWord(!!operator && done === count - 1)) continue;
    if (operator) break;
    editor.cursor = scanner.position;
    fail();
  }
  return { to: scanner.position, reach: isToEnd ? 'inclusive' : 'exclusive' };
};

const wordBackward: Motion = (editor, { key, count }) => {
  const scanner = new Scanner(editor.buffer, editor.cursor, /[BE]/.test(key));
  const isToEnd = key.startsWith('g');
  for (let done = 0; done < count; done++) {
    if (!(isToEnd ? scanner.previousWordEnd() : scanner.previousWord())) {
      editor.cursor = scanner.position;
      fail();
    }
    if (scanner.row === 0 && scanner.column === 0) break;
  }
  return { to: scanner.position, reach: isToEnd ? 'inclusive' : 'exclusive' };
};

const findCharacter: Motion = async (editor, { key, count }) => {
  const isRepeat = key === ';' || key === ',';
  if (!isRepeat) editor.lastFind = { key, character: await editor.keyboard.character() };
  const { key: kind, character } = editor.lastFind ?? fail();
  const isForward = /[ft]/.test(kind) !== (key === ',');
  const stopsShort = /t/i.test(kind);
  const { line, cursor } = editor;
  let { column } = isRepeat && stopsShort && count === 1 ? (isForward ? editor.after(cursor) : editor.before(cursor)) : cursor;
  for (let done = 0; done < count; done++) {
    column = isForward ? line.indexOf(character, column + 1) : line.slice(0, column).lastIndexOf(character);
    if (column < 0) fail();
  }
  const to = { row: cursor.row, column };
  return isForward
    ? { to: stopsShort ? editor.before(to) : to, reach: 'inclusive' }
    : { to: stopsShort ? editor.after(to) : to, reach: 'exclusive' };
};

const paragraph: Motion = (editor, { key, count }) => {
  const { buffer } = editor;
  const [direction, edge] = key === '}' ? [1, buffer.lastRow] : [-1, 0];
  let { row } = editor.cursor;
  for (let left = count; left > 0; left--) {
    while (row !== edge && buffer.line(row) === '') row += direction;
    const textRow = row;
    while (row !== edge && buffer.line(row) !== '') row += direction;
    if (left > 1 && (row === textRow || buffer.line(row) !== '')) fail();
  }
  if (row === buffer.lastRow && buffer.line(row) !== '') return { to: editor.before(buffer.endOf(row)), reach: 'inclusive', isJump: true };
  return { to: { row, column: 0 }, reach: 'exclusive', isJump: true };
};

const percent: Motion = (editor, { count, hasCount }) => {
  const { buffer, cursor, line } = editor;
  if (hasCount) return count > 100 ? fail() : toLine(editor, Math.ceil((count * (buffer.lastRow + 1)) / 100) - 1, true);
  const from = clamp(cursor.column, 0, line.length - 1);
  const { 0: bracket, index } = /[()[\]{}]/.exec(line.slice(from)) ?? fail();
  const pair = ['()', '[]', '{}'].find((one) => one.includes(bracket))!;
  const to = unmatchedBracket(buffer, { row: cursor.row, column: from + index }, pair, pair[0] === bracket ? 1 : -1) ?? fail();
  return { to, reach: 'inclusive', isJump: true };
};

const enclosingBracket: Motion = ({ buffer, cursor }, { key, count }) => {
  let to = cursor;
  for (let done = 0; done < count; done++)
    to = unmatchedBracket(buffer, to, /[()]/.test(key) ? '()' : '{}', key[0] === ']' ? 1 : -1) ?? fail();
  return { to, reach: 'exclusive', isJump: true };
};

const toMark: Motion = async (editor, { key }) => {
  const to = editor.mark(await editor.keyboard.character());
  if (to.row > editor.buffer.lastRow) fail('E19: Mark has invalid line number');
  return key === "'" ? toLine(editor, to.row, true) : { to: editor.clamped(to), reach: 'exclusive', isJump: true };
};

function charactersAway({ buffer }: Editor, from: Position, distance: number): Position {
  const scanner = new Scanner(buffer, from);
  for (let left = Math.abs(distance); left > 0; left--) if (!scanner.stepToCharacter(distance > 0 ? 1 : -1)) break;
  return scanner.position;
}

async function searchAgain(editor: Editor, count: number, direction: Direction, from = editor.cursor): Promise<Target> {
  const source = usePattern(editor, '');
  const { offset } = editor.search;
  const [, anchor, sign, digits] = /^([esb]?)([-+]?)(\d*)$/.exec(offset) ?? unsupported(`the search offset ${offset}`);
  const distance = Number(`${sign}${digits || (sign ? 1 : 0)}`);
  editor.show(truncateToWidth((direction > 0 ? '/' : '?') + source, editor.environment.screen.columns >> 1));
  editor.wantedCell = undefined;
  let to = anchor ? charactersAway(editor, from, -distance) : from;
  for (let done = 0; done < count; done++) {
    const { start, end } = await findNext(editor, source, to, direction, anchor === 'e');
    to = anchor === 'e' ? editor.before(end) : start;
  }
  if (offset && !anchor) return { to: editor.clamped({ row: to.row + distance, column: 0 }), reach: 'lines', isJump: true };
  return { to: editor.clamped(charactersAway(editor, to, distance)), reach: anchor === 'e' ? 'inclusive' : 'exclusive', isJump: true };
}

const searchTyped: Motion = async (editor, { key, count }) => {
  const text = await readCommandLine(editor, key);
  const { source, rest = '' } = splitPattern(text, key);
  editor.search.direction = key === '/' ? 1 : -1;
  usePattern(editor, source);
  if (text) editor.search.offset = rest;
  return searchAgain(editor, count, editor.search.direction);
};

const searchWord: Motion = (editor, { key, count }) => {
  const { start, text, isKeyword } = wordAtCursor(editor);
  const escaped = text.replace(/[\\/.*~[^$]/g, '\\$&');
  usePattern(editor, isKeyword && key.length === 1 ? `\\<${escaped}\\>` : escaped);
  Object.assign(editor.search, { direction: key.endsWith('*') ? 1 : -1, offset: '', usesSmartCase: false });
  return searchAgain(editor, count, editor.search.direction, start).catch((error: unknown) => {
    editor.cursor = start;
    throw error;
  });
};

const nextMatch: Motion = async (editor, { count }) => {
  const source = usePattern(editor, '');
  editor.search.usesSmartCase = true;
  let found = await findNext(editor, source, { ...editor.cursor, column: editor.cursor.column - (editor.visual ? 0 : 1) }, 1, true);
  for (let done = 1; done < count; done++) found = await findNext(editor, source, found.start, 1);
  return {
    from: editor.visual?.anchor ?? found.start,
    to: compare(found.start, found.end) < 0 ? editor.before(found.end) : found.end,
    reach: 'inclusive',
  };
};

const inWindow: Motion = (editor, { key, count, operator }) => {
  const [top, bottom] = [editor.view.top, bottomRow(editor)];
  const row = key === 'H' ? top + count - 1 : key === 'L' ? bottom - count + 1 : (top + bottom) >> 1;
  return toLine(editor, operator ? row : clamp(row, ...cursorRows(editor)), true);
};

const lineEnd: Motion = (editor, { count }) => {
  editor.wantedCell = Infinity;
  return { ...vertical(editor, count - 1), reach: 'inclusive' };
};

const lastNonBlank: Motion = (editor, { count }) => {
  const { row, column } = editor.buffer.endOf(rowAway(editor, count - 1));
  return { to: editor.before({ row, column: blanksBefore(editor.buffer.line(row), column) }), reach: 'inclusive' };
};

export const MOTIONS = keyTable<Motion>([
  [['h', 'l', ' ', 'backspace'], horizontal],
  [['j'], (editor, { count }) => vertical(editor, count)],
  [['k'], (editor, { count }) => vertical(editor, -count)],
  [['gj', 'gk'], screenRows],
  [['+'], (editor, { count }) => toLine(editor, rowAway(editor, count))],
  [['-'], (editor, { count }) => toLine(editor, rowAway(editor, -count))],
  [['_'], (editor, { count, operator }) => (operator === 'y' ? vertical(editor, count - 1) : toLine(editor, rowAway(editor, count - 1)))],
  [['gg', 'G'], (editor, { key, count, hasCount }) => toLine(editor, hasCount || key === 'gg' ? count - 1 : Infinity, true)],
  [['0'], ({ cursor }) => ({ to: { row: cursor.row, column: 0 }, reach: 'exclusive' })],
  [['^'], ({ buffer, cursor }) => ({ to: buffer.firstNonBlank(cursor.row), reach: 'exclusive' })],
  [['$'], lineEnd],
  [['g_'], lastNonBlank],
  [['|'], (editor, { count }) => ({ to: editor.atCell(editor.cursor.row, count - 1), reach: 'exclusive', wantedCell: count - 1 })],
  [['w', 'W', 'e', 'E'], wordForward],
  [['b', 'B', 'ge', 'gE'], wordBackward],
  [['f', 'F', 't', 'T', ';', ','], findCharacter],
  [['{', '}'], paragraph],
  [['%'], percent],
  [['[(', '[{', '])', ']}'], enclosingBracket],
  [["'", '`'], toMark],
  [['/', '?'], searchTyped],
  [['n'], (editor, { count }) => searchAgain(editor, count, editor.search.direction)],
  [['N'], (editor, { count }) => searchAgain(editor, count, -editor.search.direction as Direction)],
  [['*', '#', 'g*', 'g#'], searchWord],
  [['gn'], nextMatch],
  [['H', 'M', 'L'], inWindow],
]);
