/** Compares two texts as diff's options say, and writes the result in the normal, unified or context format. */
import { diffTexts, hunksOf, type Edit, type Hunk } from '#stdlib';
import type { GivenOptions } from '../applet.ts';

export interface Style {
  readonly format: 'normal' | 'unified' | 'context';
  readonly context: number;
  readonly hasColors: boolean;
}

const COLORS = { header: '1', range: '36', removed: '31', added: '32', same: '' };

/** Removes the differences that the options ignore. The number of lines stays the same. */
function comparable(text: string, options: GivenOptions): string {
  let result = options.has('i') ? text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()) : text;
  if (!options.last('w', 'b', 'Z')) return result;
  if (result !== '' && !result.endsWith('\n')) result += '\n';
  return result.replace(/[ \t\v\f\r]+/g, (blanks, at: number) =>
    options.has('w') || result[at + blanks.length] === '\n' ? '' : options.has('b') ? ' ' : blanks,
  );
}

/**
 * If lines repeat, a run of added or removed lines has several valid positions. This moves each run to the one that GNU diff shows: next to
 * the previous change if possible, and otherwise as far down as possible, but at most `context` lines past the last change.
 */
function slideChanges(given: readonly Edit[], context: number): Edit[] {
  const edits = [...given];
  const limit = edits.findLastIndex(({ kind }) => kind !== 'same') + context;
  const isSame = (at: number): boolean => edits[at]?.kind === 'same';
  const repeats = (at: number, other: number): boolean => isSame(at) && edits[at]!.line === edits[other]!.line;
  for (let start = 0, end: number; start < edits.length; start = Math.max(end, start + 1)) {
    for (end = start; end < edits.length && !isSame(end);) end++;
    const { kind } = edits[start]!;
    if (kind === 'same' || (start > 0 && !isSame(start - 1)) || edits.slice(start, end).some((edit) => edit.kind !== kind)) continue;
    let [up, down] = [0, 0];
    while (repeats(start - up - 1, end - up - 1)) up++;
    while (end + down <= limit && repeats(end + down, start + down)) down++;
    const shift = start > up && !isSame(start - up - 1) ? -up : down;
    for (let at = start + Math.min(0, shift); at < end + Math.max(0, shift); at++)
      edits[at] = { line: edits[at]!.line, kind: at >= start + shift && at < end + shift ? kind : 'same' };
    end += Math.max(0, shift);
  }
  // Sort removed lines before added ones within each block of changes, because moving may have merged blocks.
  let run = 0;
  const ranked = edits.map((edit) => ({ edit, rank: edit.kind === 'same' ? (run += 2) : run + Number(edit.kind === 'added') }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ edit }) => edit);
}

export function findHunks(from: string, to: string, options: GivenOptions, context: number, isGnu: boolean): Hunk[] {
  const script = diffTexts(comparable(from, options), comparable(to, options));
  const hunks = hunksOf(isGnu ? slideChanges(script, context) : script, context);
  return options.has('B') ? hunks.filter(({ edits }) => edits.some(({ kind, line }) => kind !== 'same' && line !== '')) : hunks;
}

const range = (line: number, count: number): string => (count <= 1 ? String(line) : `${line},${line + count - 1}`);
const span = (line: number, count: number): string => (count === 1 ? String(line) : `${line},${count}`);

/** Returns one marker character per edit. The context format uses `!` for a run of changes that both removes and adds lines. */
function marksOf(edits: readonly Edit[], format: Style['format']): string {
  const marks = edits.map(({ kind }) => (kind === 'same' ? ' ' : (format === 'normal' ? '<>' : '-+')[Number(kind === 'added')])).join('');
  return format === 'context'
    ? marks.replace(/\S+/g, (run) => (run.includes('-') && run.includes('+') ? '!'.repeat(run.length) : run))
    : marks;
}

/** Formats the hunks with the files' original lines, not the normalized ones that were compared. */
export function formatHunks(
  hunks: readonly Hunk[],
  sides: readonly { text: string; label: string }[],
  { format, hasColors }: Style,
): string {
  const row = (kind: keyof typeof COLORS, text: string): string =>
    hasColors && COLORS[kind] ? `\x1b[${COLORS[kind]}m${text}\x1b[0m\n` : `${text}\n`;
  const [from, to] = sides.map(({ text }) => text.split('\n')) as [string[], string[]];
  const body = hunks.map(({ fromLine, fromCount, toLine, toCount, edits }) => {
    const marks = marksOf(edits, format);
    const linesOf = (side?: 'removed' | 'added'): string => {
      if (side && !edits.some(({ kind }) => kind === side)) return '';
      let [left, right] = [fromLine - 1, toLine - 1];
      const rows = edits.map(({ kind }, at) => {
        const [lines, index] = (side ?? kind) === 'added' ? [to, right] : [from, left];
        if (kind !== 'added') left++;
        if (kind !== 'removed') right++;
        if (side && kind !== side && kind !== 'same') return '';
        return (
          row(side ?? kind, marks[at]! + (side ? ' ' : '') + lines[index]!) +
          (index === lines.length - 1 ? '\\ No newline at end of file\n' : '')
        );
      });
      return rows.join('');
    };
    if (format === 'unified') return row('range', `@@ -${span(fromLine, fromCount)} +${span(toLine, toCount)} @@`) + linesOf();
    const [before, after] = [range(fromLine, fromCount), range(toLine, toCount)];
    if (format === 'context')
      return `***************\n${row('range', `*** ${before} ****`)}${linesOf('removed')}${row('range', `--- ${after} ----`)}${linesOf('added')}`;
    const letter = fromCount === 0 ? 'a' : toCount === 0 ? 'd' : 'c';
    return row('range', before + letter + after) + linesOf('removed') + (letter === 'c' ? '---\n' : '') + linesOf('added');
  });
  const heads = { normal: [], unified: ['---', '+++'], context: ['***', '---'] }[format];
  return heads.map((head, at) => row('header', `${head} ${sides[at]!.label}`)).join('') + body.join('');
}
