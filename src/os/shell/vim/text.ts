/** Steps through a line and measures it. A "column" is an offset in UTF-16 units, and a "cell" is a column on the screen. */
import { characterWidth } from '#stdlib';
import { LimitError } from './errors.ts';

/** Rows and columns start at 0. */
export interface Position {
  readonly row: number;
  readonly column: number;
}

export type Direction = 1 | -1;
export type Shape = 'characters' | 'lines' | 'block';

export const CHARACTERS_MAX = 16_000_000;
const LINES_MAX = 500_000;

export function checkSize(characters: number, lines = 0): void {
  if (characters > CHARACTERS_MAX || lines > LINES_MAX) throw new LimitError('E1240: Resulting text too long');
}

export function repeat(text: string, count: number): string {
  checkSize(text.length * count);
  return text.repeat(Math.max(0, count));
}

export const spaces = (count: number): string => repeat(' ', count);
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
export const compare = (a: Position, b: Position): number => a.row - b.row || a.column - b.column;
export const ordered = (a: Position, b: Position): [Position, Position] => (compare(a, b) <= 0 ? [a, b] : [b, a]);
export const isBlank = (character: string | undefined): boolean => character === ' ' || character === '\t';
export const indentOf = (line: string): string => /^[ \t]*/.exec(line)![0];
export const withoutIndent = (line: string): string => line.slice(indentOf(line).length);
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns the start of the blanks that end at a column. */
export function blanksBefore(line: string, column: number): number {
  while (isBlank(line[column - 1])) column--;
  return column;
}

/** Whether the unit at `column` continues the previous character: a combining mark, or the second half of a surrogate pair. */
function isContinuation(line: string, column: number): boolean {
  const code = line.charCodeAt(column);
  return code >= 0x300 && ((code >= 0xdc00 && code <= 0xdfff) || /[\p{Mn}\p{Me}]/u.test(line[column]!));
}

export function nextColumn(line: string, column: number): number {
  while (isContinuation(line, column + 1)) column++;
  return Math.min(line.length, column + 1);
}

export function previousColumn(line: string, column: number): number {
  while (isContinuation(line, column - 1)) column--;
  return Math.max(0, column - 1);
}

export const lastColumn = (line: string): number => previousColumn(line, line.length);
export const characterAt = (line: string, column: number): string => line.slice(column, nextColumn(line, column));

/** Returns how Vim shows a character that a terminal can't print, such as `^M`. */
export function controlNotation(character: string): string | undefined {
  const code = character.codePointAt(0)!;
  if (code < 32 || code === 127) return `^${String.fromCharCode(code ^ 64)}`;
  return code > 127 && (code < 160 || characterWidth(String.fromCodePoint(code)) === 0) ? `<${code.toString(16)}>` : undefined;
}

export function widthAt(character: string, cell: number, tabstop: number): number {
  if (character === '\t') return tabstop - (cell % tabstop);
  return controlNotation(character)?.length ?? characterWidth(String.fromCodePoint(character.codePointAt(0)!));
}

/** Returns the first cell of the character at a column. */
export function cellOf(line: string, column: number, tabstop: number): number {
  const before = line.slice(0, column);
  if (!/[^ -~]/.test(before)) return before.length;
  let cell = 0;
  for (let at = 0; at < before.length; at = nextColumn(line, at)) cell += widthAt(characterAt(line, at), cell, tabstop);
  return cell;
}

/** Returns the column of the character that covers a cell, or the line's length. */
export function columnOf(line: string, cell: number, tabstop: number): number {
  for (let at = 0, end = 0; at < line.length; at = nextColumn(line, at)) {
    end += widthAt(characterAt(line, at), end, tabstop);
    if (end > cell) return at;
  }
  return line.length;
}

const CLASSES = [
  ['blank', /^[ \t\u00a0\u3000]?$/],
  ['han', /^\p{sc=Han}/u],
  ['hiragana', /^\p{sc=Hiragana}/u],
  ['katakana', /^\p{sc=Katakana}/u],
  ['word', /^[\p{L}\p{N}_]/u],
  ['emoji', /^\p{Emoji_Presentation}/u],
] as const;

export type CharacterClass = (typeof CLASSES)[number][0] | 'punctuation';

/** Returns a character's class, such as blank, word or punctuation. A word is a run of one class, and the end of a line counts as blank. */
export function classOf(character: string): CharacterClass {
  // Fast path for ASCII letters, because the regular expressions below are slow.
  const letter = character.charCodeAt(0) | 0x20;
  if (letter >= 0x61 && letter <= 0x7a) return 'word';
  return CLASSES.find(([, pattern]) => pattern.test(character))?.[0] ?? 'punctuation';
}

/** Returns the column up to which Ctrl+W erases. */
export function wordStartBefore(line: string, column: number): number {
  const classBefore = (at: number): CharacterClass => classOf(line.slice(previousColumn(line, at), at));
  let start = blanksBefore(line, column);
  const own = classBefore(start);
  while (start > 0 && classBefore(start) === own) start = previousColumn(line, start);
  return start;
}
