/** column aligns its input as a table (`-t`), or fills columns with its lines. */
import { textWidth } from '#stdlib';
import { applet, UsageError, type GivenOptions } from '../../applet.ts';
import { checkTextLength } from '../../input.ts';
import { countsOf } from './arguments.ts';
import { fromBinary, readBinaryLines, readInputs } from './inputs.ts';

const TAB_WIDTH = 8;

const widthOf = (text: string): number => textWidth(text.replace(/\p{Cc}(?:\[[\d;]*m)?/gu, ''));
const showRawBytes = (text: string): string => text.replace(/\p{Cs}/gu, (byte) => `\\x${(byte.charCodeAt(0) & 0xff).toString(16)}`);

function cellsOf(line: string, separators: string | undefined): string[] {
  if (separators === undefined) return line.match(/[^ \t]+/g) ?? [];
  const cells = [''];
  for (const char of line) {
    if (separators.includes(char)) cells.push('');
    else cells[cells.length - 1] += char;
  }
  return cells;
}

function table(lines: readonly string[], options: GivenOptions): string[] {
  const rows = lines.map((line) => cellsOf(line, options.value('s')));
  if (options.has('N') && rows.length > 0) rows.unshift(options.value('N')!.split(','));
  const widths: number[] = [];
  for (const row of rows) row.forEach((cell, at) => (widths[at] = Math.max(widths[at] ?? 0, widthOf(cell))));
  const gap = options.value('o') ?? '  ';
  checkTextLength(rows.length * widths.reduce((sum, width) => sum + width + gap.length, 0));
  const padded = (cell: string, at: number): string => (at === widths.length - 1 ? cell : cell + ' '.repeat(widths[at]! - widthOf(cell)));
  return rows.map((row) => widths.map((_, at) => padded(row[at] ?? '', at)).join(gap));
}

function filled(lines: readonly string[], outputWidth: number, isRowFirst: boolean): string[] {
  const tabsIn = (text: string): number => Math.floor(widthOf(text) / TAB_WIDTH);
  const tabs = lines.reduce((most, line) => Math.max(most, tabsIn(line)), 0) + 1;
  const columns = Math.max(1, Math.floor(outputWidth / (tabs * TAB_WIDTH)));
  const rows = Array.from({ length: Math.ceil(lines.length / columns) }, (): string[] => []);
  lines.forEach((line, at) => rows[isRowFirst ? Math.floor(at / columns) : at % rows.length]!.push(line));
  return rows.map((row) => row.map((cell, at) => (at === row.length - 1 ? cell : cell + '\t'.repeat(tabs - tabsIn(cell)))).join(''));
}

const long = { table: 't', separator: 's', 'output-separator': 'o', 'table-columns': 'N', 'output-width': 'c', fillrows: 'x' };

/** The column program. As in util-linux, it skips empty lines. */
export const column = applet({ flags: 'tx', values: 'soNc', long }, async (process, options) => {
  const outputWidth = countsOf(process, options)('c', 'invalid columns argument') ?? process.stdout.terminal?.columns ?? 80;
  if (options.has('t') && options.has('x')) throw new UsageError('mutually exclusive arguments: --table --fillrows');
  if (options.has('N') && !options.has('t')) throw new UsageError('option --table required for all --table-*');
  const lines: string[] = [];
  const status = await readInputs(process, options.operands, async ({ reader }) => {
    for (const line of await readBinaryLines(reader)) if (/[^\t-\r ]/.test(line)) lines.push(showRawBytes(fromBinary(line)));
  });
  const output = options.has('t') ? table(lines, options) : filled(lines, outputWidth, options.has('x'));
  await process.stdout.write(output.map((line) => `${line}\n`).join(''));
  return options.has('t') && lines.length > 0 ? 0 : status;
});
