/** An operator works on a motion's region or on the selection. The cursor is at the region's start when it runs. */
import { textWidth } from '#stdlib';
import { readCommandLine } from './command-line.ts';
import type { Editor } from './editor.ts';
import { convert, join, put, remove, reportLines, shift, swapCase, yank } from './edits.ts';
import { fail, unsupported } from './errors.ts';
import { incremented } from './increment.ts';
import { withIndent, yamlIndent } from './indent.ts';
import { insert } from './insert.ts';
import { keyTable } from './key-names.ts';
import { columnsIn, contentOf, cutAtCells, rowsOf, type Region } from './region.ts';
import { columnOf, indentOf, repeat, spaces, withoutIndent } from './text.ts';

export interface Operation {
  readonly key: string;
  /** The count for an operator in Visual mode. In Normal mode, the count goes to the motion instead. */
  readonly count: number;
  readonly register: string | undefined;
  /** The argument of `r`. */
  readonly character?: string | undefined;
}

type Operator = (editor: Editor, region: Region, operation: Operation) => unknown;

/** Inserts at a cell of the first row, and copies the text to the other rows. Shorter rows are padded or skipped. */
async function insertInBlock(editor: Editor, region: Region, cell: number, count: number, pads: boolean): Promise<boolean> {
  const { buffer } = editor;
  const partsOf = (row: number): [string, string] | undefined => {
    if (cell === Infinity) return [buffer.line(row), ''];
    const { before, after, width } = cutAtCells(editor, row, cell);
    if (width < cell) return pads ? [before + spaces(cell - width), ''] : undefined;
    // If the cell is in the middle of a character, split a tab into spaces, but keep a wide character whole.
    const column = columnOf(buffer.line(row), cell, editor.options.tabstop);
    return buffer.line(row)[column] === '\t' ? [before, after] : [before, buffer.line(row).slice(column)];
  };
  const { row: first } = region.start;
  const { lastRow } = buffer;
  if (pads && cell < Infinity && editor.cellOf(buffer.endOf(first)) < cell) buffer.setLine(first, partsOf(first)![0]);
  const old = buffer.line(first);
  const edge = columnOf(old, cell, editor.options.tabstop);
  // If `c` has split a tab into spaces and deleted the rest of the line, Vim starts inserting on the last space instead of after it.
  const isOnSplitTab = !pads && edge === old.length && edge > region.start.column;
  const column = isOnSplitTab ? edge - 1 : edge;
  editor.cursor = { row: first, column };
  if (!(await insert(editor, { count })) || editor.cursor.row !== first || buffer.lastRow !== lastRow) return false;
  const growth = editor.line.length - old.length;
  if (growth <= 0) return false;
  // Copy only the inserted text that lies inside the block. Text typed in front of a tab can end up left of it.
  const text = editor.line.slice(
    pads || isOnSplitTab || region.block?.isRagged ? column : columnOf(editor.line, cell, editor.options.tabstop),
    column + growth,
  );
  for (const row of rowsOf(region).slice(1)) {
    const parts = partsOf(row);
    if (parts && text) buffer.setLine(row, parts.join(text));
  }
  return true;
}

const change: Operator = (editor, region, { register }) => {
  const { buffer, options } = editor;
  const { shape, start, end, block } = region;
  if (shape !== 'lines') {
    remove(editor, region, register);
    return block ? insertInBlock(editor, region, block.left, 1, false) : insert(editor);
  }
  const indent = options.autoindent ? indentOf(editor.line) : '';
  if (!buffer.isEmpty) {
    editor.registers.storeDeleted(register, contentOf(editor, region));
    // Move to the second line first, so that undo puts the cursor there, as in Vim.
    if (end.row > start.row) editor.cursor = { ...start, row: start.row + 1 };
    buffer.splice(start.row, end.row - start.row + 1, [indent]);
  }
  editor.cursor = buffer.endOf(start.row);
  return insert(editor, {
    prepare(typing) {
      typing.hasAutoIndent = options.autoindent;
      typing.reindent();
      typing.start = editor.cursor;
    },
  });
};

const insertAtSelection: Operator = async (editor, region, { key, count }) => {
  const { block, start, end } = region;
  if (!block) {
    editor.cursor = key === 'I' ? { row: start.row, column: 0 } : end;
    await insert(editor, { count });
  } else if (await insertInBlock(editor, region, key === 'I' ? block.left : block.isRagged ? Infinity : block.right, count, key === 'A'))
    editor.cursor = start;
};

const replaceSelection: Operator = (editor, region, { key, count, register }) => {
  const { buffer } = editor;
  const { shape, start } = region;
  const content = editor.registers.find(register);
  remove(editor, region, key === 'P' ? '_' : undefined);
  if (!content) fail(`E353: Nothing in register ${register ?? '"'}`);
  if (shape === 'lines') {
    const { isEmpty } = buffer;
    put(editor, { ...content, shape }, start, count);
    if (isEmpty) buffer.splice(buffer.lastRow, 1, []);
  } else if (content.shape === 'lines') {
    if (shape === 'characters') buffer.replace(start, start, '\n');
    put(
      editor,
      content,
      { row: shape === 'characters' ? start.row + 1 : key === 'p' ? buffer.marks.get('>')!.row + 1 : start.row, column: 0 },
      count,
    );
  } else if (region.block && content.shape === 'characters' && content.lines.length === 1) {
    for (const row of rowsOf(region).reverse()) {
      const { before, width } = cutAtCells(editor, row, region.block.left);
      if (width >= region.block.left) put(editor, content, { row, column: before.length }, count);
    }
  } else put(editor, content, start, count);
  buffer.marks.set('<', buffer.marks.get('[') ?? start).set('>', buffer.marks.get(']') ?? start);
};

/** Opens an undo step, and then moves to the first column if the region has whole lines. */
function startInFirstColumn(editor: Editor, { shape, start }: Region): void {
  editor.buffer.startStep();
  if (shape === 'lines') editor.cursor = { row: start.row, column: 0 };
}

const fill: Operator = (editor, region, { character = '' }) => {
  const { block } = region;
  if (/[\r\n]/.test(character)) unsupported('r<Enter> in Visual mode');
  startInFirstColumn(editor, region);
  if (!block) return convert(editor, region, (text) => text.replace(/\P{M}\p{M}*/gu, () => character));
  for (const row of rowsOf(region)) {
    const { before, after, width } = cutAtCells(editor, row, block.left, block.right);
    editor.buffer.setLine(
      row,
      before + repeat(character, (Math.min(width, block.right) - block.left) / (textWidth(character) || 1)) + after,
    );
  }
};

const addToNumbers: Operator = (editor, region, { key, count }) => {
  const step = key.endsWith('a') ? count : -count;
  let amount = step;
  startInFirstColumn(editor, region);
  for (const row of rowsOf(region)) {
    const [from, to] = columnsIn(editor, region, row);
    const number = incremented(editor.buffer.line(row).slice(from, to), 0, amount, editor.options);
    if (!number) continue;
    editor.buffer.replace({ row, column: from + number.from }, { row, column: from + number.to }, number.text);
    if (key.startsWith('g')) amount += step;
  }
};

const reindent: Operator = async (editor, region) => {
  const { buffer, options } = editor;
  if (!options.indentexpr) unsupported('= without YAML indentation');
  buffer.startStep();
  for (const row of rowsOf(region)) {
    const line = buffer.line(row);
    const width = withoutIndent(line) ? yamlIndent(editor, row) : 0;
    if (line) buffer.setLine(row, withIndent(line, width, options));
    await editor.pace();
  }
  editor.goToLine(region.start.row);
  reportLines(editor, region.end.row - region.start.row + 1, 'lines indented');
};

const filter: Operator = async (editor, { start, end }) => {
  const { keyboard } = editor;
  keyboard.commandKeys = [];
  const line = await readCommandLine(editor, ':', end.row > start.row ? `.,.+${end.row - start.row}!` : '.!');
  editor.lastChange = { ...editor.lastChange, keys: editor.lastChange!.keys.concat(keyboard.commandKeys) };
  await editor.modes.runEx(editor, line);
};

const joinSelection: Operator = (editor, { start, end }, { key }) => {
  if (start.row === editor.buffer.lastRow) fail();
  join(editor, start.row, Math.max(end.row, start.row + 1), key === 'J');
};

export const OPERATORS = keyTable<Operator>([
  [['d'], (editor, region, { register }) => remove(editor, region, register)],
  [['y'], (editor, region, { register }) => yank(editor, region, register)],
  [['c'], change],
  [['>', '<'], (editor, region, { key, count }) => shift(editor, region, key === '>' ? count : -count)],
  [['gu'], (editor, region) => convert(editor, region, (text) => text.toLowerCase())],
  [['gU'], (editor, region) => convert(editor, region, (text) => text.toUpperCase())],
  [['g~'], (editor, region) => convert(editor, region, swapCase)],
  [['='], reindent],
  [['!'], filter],
]);

/** The keys that are operators only in Visual mode. */
export const VISUAL_OPERATORS = keyTable<Operator>([
  [['I', 'A'], insertAtSelection],
  [['p', 'P'], replaceSelection],
  [['r'], fill],
  [['J', 'gJ'], joinSelection],
  [['ctrl-a', 'ctrl-x', 'gctrl-a', 'gctrl-x'], addToNumbers],
]);
