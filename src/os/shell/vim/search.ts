/** Finds a pattern's matches in the buffer. */
import { PatternError, type Pattern } from '#stdlib';
import type { Editor } from './editor.ts';
import { fail } from './errors.ts';
import { translatePattern } from './pattern.ts';
import { registerOf } from './registers.ts';
import { Scanner } from './scanner.ts';
import { checkSize, lastColumn, type Direction, type Position } from './text.ts';

export interface Found {
  readonly start: Position;
  readonly end: Position;
  readonly groups: readonly (string | undefined)[];
}

/** Returns the matches that start in a row, whose text is `line`. */
export type Matcher = (row: number, line: string) => readonly Found[];

function withVimErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return fail(
      error.kind === 'syntax' ? `E383: Invalid search string: ${error.message}` : "E363: Pattern uses more memory than 'maxmempattern'",
    );
  }
}

function matchesIn(pattern: Pattern, lines: readonly string[], firstRow: number): Found[] {
  const found: Found[] = [];
  let [index, lineStart, lastEnd] = [0, 0, -1];
  const positionOf = (offset: number): Position => {
    while (offset > lineStart + lines[index]!.length) lineStart += lines[index++]!.length + 1;
    return { row: firstRow + index, column: offset - lineStart };
  };
  for (const { start, end, groups } of pattern.findAll(lines.join('\n'))) {
    if (end > lastEnd) checkSize(0, found.push({ start: positionOf(start), end: positionOf(end), groups }));
    lastEnd = end;
  }
  return found;
}

/** Creates the matcher for a pattern. A pattern that can span lines is run once, against all text from `firstRow` on. */
export function matcherFor(
  editor: Editor,
  source: string,
  { firstRow = 0, ignoreCase }: { firstRow?: number; ignoreCase?: boolean | undefined } = {},
): Matcher {
  const { options, buffer, search } = editor;
  const translation = translatePattern(source, editor.lastSubstitute?.replacement);
  const isSmart = options.smartcase && (search.usesSmartCase || source !== search.source) && /\p{Lu}/u.test(source.replace(/\\./g, ''));
  const pattern = withVimErrors(() =>
    editor.environment.regexps.compile(translation.source, {
      dialect: 'pcre',
      multiline: true,
      ignoreCase: translation.ignoreCase ?? ignoreCase ?? (options.ignorecase && !isSmart),
    }),
  );
  if (!translation.isMultiline)
    return (row, line) => {
      buffer.work += line.length >> 1;
      return withVimErrors(() => matchesIn(pattern, [line], row));
    };
  const byRow: Found[][] = [];
  for (const found of withVimErrors(() => matchesIn(pattern, [...buffer.lines(firstRow), ''], firstRow)))
    (byRow[found.start.row] ??= []).push(found);
  return (row) => byRow[row] ?? [];
}

/** Makes a pattern the one that `n` finds, and returns it. An empty pattern stands for the last one. */
export function usePattern({ search, registers }: Editor, source: string): string {
  if (source) Object.assign(search, { source, usesSmartCase: true });
  if (!search.source) fail('E35: No previous regular expression');
  search.isHighlighted = true;
  registers.set('/', registerOf(search.source));
  return search.source;
}

/** Finds the next match whose start, or with `usesEnd` whose last character, is beyond a position. */
export async function findNext(editor: Editor, source: string, from: Position, direction: Direction, usesEnd = false): Promise<Found> {
  const { buffer } = editor;
  const matcher = matcherFor(editor, source);
  const rows = buffer.lastRow + 1;
  const [edge, otherEdge] = direction > 0 ? ['BOTTOM', 'TOP'] : ['TOP', 'BOTTOM'];
  for (let distance = 0; distance <= rows; distance++) {
    const unwrapped = from.row + distance * direction;
    const row = (unwrapped + rows) % rows;
    if (row !== unwrapped && !editor.options.wrapscan)
      fail(`E${direction > 0 ? 385 : 384}: Search hit ${edge} without match for: ${source}`);
    const line = buffer.line(row);
    const columnOf = ({ start, end }: Found): number =>
      usesEnd ? editor.before(end).column : direction > 0 ? Math.min(start.column, lastColumn(line)) : start.column;
    const found = matcher(row, line)
      .filter((match) => distance > 0 || (columnOf(match) - from.column) * direction > 0)
      .at(direction > 0 ? 0 : -1);
    await editor.pace();
    if (!found) continue;
    if (row !== unwrapped) editor.show(`search hit ${edge}, continuing at ${otherEdge}`);
    return found;
  }
  return fail(`E486: Pattern not found: ${source}`);
}

/** Returns the keyword under or after the cursor, or else other non-blank text. */
export function wordAtCursor(editor: Editor): { start: Position; text: string; isKeyword: boolean } {
  for (const isKeyword of [true, false]) {
    const scanner = new Scanner(editor.buffer, editor.cursor);
    scanner.skip(1, () => !scanner.isAtLineEnd && (scanner.isOnBlank || (isKeyword && scanner.class === 'punctuation')));
    if (scanner.isAtLineEnd) continue;
    scanner.toRunEdge(-1);
    const { position: start, class: own } = scanner;
    scanner.skip(1, () => (isKeyword ? scanner.class === own : !scanner.isOnBlank));
    return { start, text: editor.line.slice(start.column, scanner.column), isKeyword: isKeyword && own !== 'emoji' };
  }
  return fail('E348: No string under cursor');
}
