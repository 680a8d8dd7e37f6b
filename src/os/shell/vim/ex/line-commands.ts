/** The Ex commands that edit whole lines. */
import type { Editor } from '../editor.ts';
import { join, put, remove, reportGrowth, reportLines, shift, undo, yank } from '../edits.ts';
import { fail, unsupported, unsupportedPrefix } from '../errors.ts';
import { whitespace, withIndent } from '../indent.ts';
import { setOption } from '../options.ts';
import { splitPattern } from '../pattern.ts';
import { linesRegion } from '../region.ts';
import { matcherFor } from '../search.ts';
import { indentOf, widthAt } from '../text.ts';
import type { Call, ExCommand } from './command.ts';
import { readAddress } from './range.ts';

async function destination(editor: Editor, argument: string): Promise<number> {
  const { row, rest } = await readAddress(editor, argument);
  return row !== undefined && !rest && row >= -1 && row <= editor.buffer.lastRow ? row : fail('E16: Invalid range');
}

async function move(editor: Editor, { first, last, argument }: Call): Promise<void> {
  const { buffer } = editor;
  const below = await destination(editor, argument);
  if (below >= first && below < last) fail('E134: Cannot move a range of lines into itself');
  const lines = buffer.lines(first, last);
  const distance = below < first ? below + 1 - first : below - last;
  if (distance !== 0) {
    const marks = [...buffer.marks].filter(([, { row }]) => row >= first && row <= last);
    buffer.splice(below + 1, 0, lines);
    buffer.splice(distance < 0 ? last + 1 : first, lines.length, []);
    for (const [name, mark] of marks) buffer.marks.set(name, { ...mark, row: mark.row + distance });
    reportLines(editor, lines.length, 'lines moved');
  }
  editor.goToLine(last + distance);
}

function putBelow(editor: Editor, row: number, lines: readonly string[]): void {
  editor.goToLine(put(editor, { shape: 'lines', lines }, { row: row + 1, column: 0 }).row - 1);
}

function putRegister(editor: Editor, { last, hasBang, argument }: Call): void {
  if (!/^[\w.:%/-]?$/.test(argument)) unsupported(`put ${argument}`);
  editor.goToSameByte(last);
  editor.buffer.startStep();
  putBelow(editor, hasBang ? Math.max(-1, last - 1) : last, editor.registers.get(argument || undefined).lines);
}

function joinLines(editor: Editor, { first, last, addressCount, hasBang }: Call): void {
  editor.buffer.cursor = { ...editor.cursor, row: first };
  if (first === last && (addressCount > 1 || last === editor.buffer.lastRow)) return;
  join(editor, first, Math.max(last, first + 1), !hasBang);
  editor.goToLine(first);
}

async function sort(editor: Editor, { first, last, hasBang, argument }: Call): Promise<void> {
  const slash = argument.indexOf('/');
  const { source, rest = '' } = splitPattern(slash < 0 ? '' : argument.slice(slash + 1), '/');
  const flags = slash < 0 ? argument : argument.slice(0, slash) + rest;
  if (/[^inru\s]/.test(flags)) unsupported(`sort ${flags}`);
  if (first === last) return;
  const matcher = slash < 0 ? undefined : matcherFor(editor, source || editor.search.source);
  const folded = (text: string): string => (flags.includes('i') ? text.toLowerCase() : text);
  const entries: { line: string; key: string | number }[] = [];
  for (const [at, line] of editor.buffer.lines(first, last).entries()) {
    const found = matcher?.(first + at, line)[0];
    const text = !matcher ? line : !found ? '' : flags.includes('r') ? found.groups[0]! : line.slice(found.end.column);
    entries.push({
      line,
      key: flags.includes('n') ? Number(/-?\d+/.exec(text)?.[0] ?? (text.endsWith('-') ? 0 : -Infinity)) : folded(text),
    });
    if (matcher) await editor.pace();
  }
  entries.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  if (hasBang) entries.reverse();
  const lines = entries
    .map(({ line }) => line)
    .filter((line, at, all) => !flags.includes('u') || at === 0 || folded(line) !== folded(all[at - 1]!));
  editor.buffer.splice(first, entries.length, lines);
  editor.goToLine(first);
  reportGrowth(editor, lines.length - entries.length);
}

function retab(editor: Editor, { first, last, hasBang, argument }: Call): void {
  const { buffer, options } = editor;
  const { tabstop } = options;
  editor.wantedCell ??= editor.cursorCell;
  if (Number(argument) !== 0) setOption(options, `tabstop=${argument}`);
  for (let row = first; row <= last; row++) {
    let cell = 0;
    const line = buffer.line(row).replace(/([ \t]+)|\P{M}/gu, (text, blanks?: string) => {
      const start = cell;
      for (const character of text) cell += widthAt(character, cell, tabstop);
      const changed = blanks ? whitespace(start, cell, options) : text;
      return text.includes('\t') || (hasBang && changed.length < text.length) ? changed : text;
    });
    if (line !== buffer.line(row)) buffer.setLine(row, line);
  }
  editor.goToRow(editor.cursor.row);
}

function alignLeft(editor: Editor, { first, last, argument }: Call): void {
  const { buffer, options } = editor;
  if (!/^\d*$/.test(argument)) fail(`E488: Trailing characters: ${argument}`);
  for (let row = first; row <= last; row++) buffer.setLine(row, withIndent(buffer.line(row), Number(argument), options));
  editor.goToLine(editor.cursor.row);
}

function deleteLines(editor: Editor, { first, last, register }: Call): void {
  editor.recordJump();
  editor.goToLine(first);
  remove(editor, linesRegion(editor, first, last), register);
}

function shiftLines(editor: Editor, { first, last, name }: Call): void {
  editor.recordJump();
  editor.goToLine(first);
  const before = editor.buffer.lines(first, last);
  shift(editor, linesRegion(editor, first, last), name[0] === '>' ? name.length : -name.length);
  // Put the cursor on the range's last row. Its column is the indentation of the last line that either was shifted or is empty.
  const moved = editor.buffer.lines(first, last).findLast((line, at) => line === '' || line !== before[at]);
  editor.cursor = { row: last, column: indentOf(moved ?? '').length };
}

function setMark({ buffer }: Editor, { last, argument }: Call): void {
  buffer.marks.set(/^[a-z]$/i.test(argument) ? argument : fail('E191: Argument must be a letter'), buffer.firstNonBlank(last));
}

export const LINE_COMMANDS: readonly ExCommand[] = [
  { names: 'd[elete]', range: 'line', takes: 'register', run: deleteLines },
  {
    names: 'y[ank]',
    range: 'line',
    takes: 'register',
    run: (editor, { first, last, register }) => yank(editor, linesRegion(editor, first, last), register),
  },
  { names: 'pu[t]', range: 'gap', takes: 'words', run: putRegister },
  { names: 'm[ove]', range: 'line', takes: 'words', run: move },
  {
    names: 't co[py]',
    range: 'line',
    takes: 'words',
    run: async (editor, { first, last, argument }) =>
      putBelow(editor, await destination(editor, argument), editor.buffer.lines(first, last)),
  },
  { names: '> <', range: 'line', takes: 'count', run: shiftLines },
  { names: 'j[oin]', range: 'line', takes: 'count', run: joinLines },
  { names: 'sor[t]', range: 'all', takes: 'keys', run: sort },
  { names: 'ret[ab]', range: 'all', takes: 'words', run: retab },
  { names: 'le[ft]', range: 'line', takes: 'words', run: alignLeft },
  { names: 'k ma[rk]', range: 'line', takes: 'words', run: setMark },
  { names: 'u[ndo]', run: (editor) => undo(editor, 'undo', 1) },
  { names: 'red[o]', run: (editor) => undo(editor, 'redo', 1) },
  { names: 'star[tinsert]', run: (editor, { hasBang }) => editor.keyboard.replay([hasBang ? 'A' : 'i']) },
  // Unsupported commands that switch Vim to another mode or window. The keys after them are dropped, so that they don't edit this file.
  {
    names: 'a[ppend] i[nsert] c[hange] sp[lit] vs[plit] new vne[w] ene[w] tabe[dit] tabnew ter[minal] E[xplore]',
    range: 'gap',
    takes: 'rest',
    run: (_editor, { name }) => unsupportedPrefix(`:${name}`),
  },
];
