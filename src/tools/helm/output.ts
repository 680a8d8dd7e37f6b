/** The `--output` flag, and tables as Helm prints them (gosuri/uitable). */
import { formatJson } from '#apimachinery';
import { writeYaml } from '#stdlib/yaml';
import { defineFlag, HelmError, type FlagSpec, type Invocation } from './command.ts';

/** `-o table`, `-o json` or `-o yaml`. */
export const OUTPUT_FLAG: FlagSpec = defineFlag('output', 'string', 'the output format: table, json or yaml', {
  short: 'o',
  initial: 'table',
});

/** The format that `--output` names. Throws HelmError for an unknown one. */
export function outputFormat({ flags }: Invocation): 'table' | 'json' | 'yaml' {
  const format = flags.text('output');
  if (format === 'table' || format === 'json' || format === 'yaml') return format;
  throw new HelmError(`invalid argument "${format}" for "-o, --output" flag: invalid format type`);
}

/** Returns a cell's width. As in uitable, tabs and line breaks don't count. */
const widthOf = (text: string): number => text.replace(/[\t\n]/g, '').length;

/** Splits a cell into lines. If all its lines together are longer than `width`, the cell is truncated with `...` first. */
function fitCell(cell: string, width: number): string[] {
  if (widthOf(cell) <= width) return cell.split('\n');
  let end = 0;
  for (let used = 0; used < width - 3; end++) used += widthOf(cell[end]!);
  return `${cell.slice(0, end)}...`.split('\n');
}

/** Pads every cell to its column's width and separates the columns with tabs. Longer cells than `widthMax` end in `...`. */
export function formatRows(rows: readonly (readonly string[])[], widthMax = Infinity): string {
  const linesOf = (column: number): string[] => rows.flatMap((row) => row[column]?.split('\n') ?? []);
  const widths = (rows[0] ?? []).map((_, column) => Math.min(widthMax, Math.max(...linesOf(column).map(widthOf))));
  const pad = (text: string, column: number): string => text + ' '.repeat(Math.max(0, widths[column]! - widthOf(text)));
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell, column) => fitCell(cell, widths[column]!));
    const length = Math.max(...cells.map((cell) => cell.length));
    return Array.from({ length }, (_, line) => `${cells.map((cell, column) => pad(cell[line] ?? '', column)).join('\t')}\n`);
  });
  return lines.join('');
}

/** Prints `data` as JSON or YAML, or the text of `table`, as `--output` asks. */
export function printOutput(invocation: Invocation, data: unknown, table: () => string): Promise<void> {
  const format = outputFormat(invocation);
  if (format === 'table') return invocation.out(table());
  if (format === 'yaml') return invocation.out(writeYaml(data));
  return invocation.out(`${goJson(data)}\n`);
}

/** Compact JSON as Go's encoder writes it, which escapes the characters that are special in HTML. */
export const goJson = (data: unknown): string => formatJson(data).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);
