/** The `--output` flag, and tables as Helm prints them (gosuri/uitable). */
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

/** Pads every cell to its column's width and separates the columns with tabs. Longer cells than `widthMax` end in `...`. */
export function formatRows(rows: readonly (readonly string[])[], widthMax = Infinity): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.min(widthMax, Math.max(...rows.map((row) => row[column]?.length ?? 0))));
  const fit = (cell: string, width = 0): string =>
    cell.length > width ? `${cell.slice(0, Math.max(0, width - 3))}...` : cell.padEnd(width);
  return rows.map((row) => `${row.map((cell, column) => fit(cell, widths[column])).join('\t')}\n`).join('');
}

/** Prints `data` as JSON or YAML, or the text of `table`, as `--output` asks. */
export function printOutput(invocation: Invocation, data: unknown, table: () => string): Promise<void> {
  const format = outputFormat(invocation);
  if (format === 'table') return invocation.out(table());
  if (format === 'yaml') return invocation.out(writeYaml(data));
  return invocation.out(`${goJson(data)}\n`);
}

/** Compact JSON as Go's encoder writes it, which escapes the characters that are special in HTML. */
export const goJson = (data: unknown): string =>
  JSON.stringify(data).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);
