/** Fits commands and their output into a narrow column. It's pure. */

/** An output with more lines than this is folded. */
const LINES_MAX = 12;
const FOLDED_MIN = 3;
/** A longer last cell is a message, as in a list of events. */
const MESSAGE_MIN = 50;
const INDENT = 2;
/** A shell word may have quoted spaces and line breaks. A here-document takes the rest of the command. */
const SHELL_PIECES = /<<[^]*|#.*|(?:'[^']*'|"(?:\$\([^)]*\)|\\[^]|[^"\\])*"|\\.|(?!<<)\S)+(?: [|\\]$)?|\s+/gm;

/** Splits a command where a backslash can continue it on the next line. Only a part after a space may be indented. */
export function breakCommand(command: string, columns: number): string[] {
  const parts = [''];
  let used = 0;
  const pieces = [...(command.match(SHELL_PIECES) ?? [])].flatMap((word) =>
    word.length > columns - 2 * INDENT && /^[^'"#<\s]+(?: .)?$/.test(word) ? word.split(/(?<=[,/])(?=\w)/) : word,
  );
  for (const piece of pieces) {
    const lines = piece.split('\n');
    const reserved = piece.endsWith('\\') ? 0 : ' \\'.length;
    if (piece.trim() && used + lines[0]!.length + reserved > columns && /\S +$|[,/]$/.test(parts.at(-1)!)) {
      used = parts.at(-1)!.endsWith(' ') ? INDENT : 0;
      parts.push('');
    }
    parts[parts.length - 1] += piece;
    used = (lines.length > 1 ? 0 : used) + lines.at(-1)!.length;
  }
  return parts;
}

/** Returns the runs of positions at which every line has a space. */
function gapsIn(lines: readonly string[]): { start: number; length: number }[] {
  const shortest = lines.reduce((a, b) => (b.length < a.length ? b : a), lines[0] ?? '');
  const common = shortest.replace(/ /g, (_, at: number) => (lines.every((line) => line[at] === ' ') ? ' ' : 'x'));
  return [...common.matchAll(/(?<=\S) {2,}/g)].map(({ 0: { length }, index }) => ({ start: index, length }));
}

/** A table's rows stay aligned, so it scrolls where a message would wrap. */
export const isTable = (lines: readonly string[]): boolean =>
  lines.length > 1 &&
  (/^\+-+\+/.test(lines[0]!) || (gapsIn(lines).length > 1 && !lines.some((line) => line.split('  ').at(-1)!.length > MESSAGE_MIN)));

/** Narrows the gaps between a table's columns as far as it takes to fit. */
export function tighten(lines: readonly string[], columns: number): readonly string[] {
  const gaps = gapsIn(lines);
  const cut = Math.ceil((Math.max(...lines.map(({ length }) => length)) - columns) / gaps.length);
  if (cut <= 0) return lines;
  return lines.map((line) =>
    gaps.reduceRight((rest, { start, length }) => rest.slice(0, start) + rest.slice(start + Math.min(cut, length - 1)), line),
  );
}

/** Keeps a long output's first line and what is around the marks. Without marks, it keeps the start, or the end of a watch. */
export function foldLines(count: number, marked: ReadonlySet<number>, keepsEnd: boolean): { lines: number[]; isFolded: boolean }[] {
  const context = Math.floor(LINES_MAX / 4 / marked.size);
  const [first = 0] = marked;
  const isKept = (at: number): boolean => {
    if (count <= LINES_MAX || at === 0 || marked.has(at)) return true;
    if (keepsEnd) return at >= count - LINES_MAX / 2;
    return marked.size > 0 ? Math.abs(at - first) <= context : at < LINES_MAX;
  };
  const runs: number[][] = [];
  for (let at = 0; at < count; at++) {
    if (at === 0 || isKept(at) !== isKept(at - 1)) runs.push([]);
    runs.at(-1)!.push(at);
  }
  return runs.map((lines) => ({ lines, isFolded: !isKept(lines[0]!) && lines.length >= FOLDED_MIN }));
}

/** Returns how many characters of the small monospace font fit. Until the width is measured, everything does. */
export const columnsIn = (widthPx: number): number => (widthPx > 0 ? Math.floor(widthPx / 7.25) : Infinity);
