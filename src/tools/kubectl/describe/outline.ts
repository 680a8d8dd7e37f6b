/**
 * The output of `kubectl describe` is first built as an outline, a nested data structure. This file turns it into tab-separated lines.
 *
 *     { Name: 'web', 'Reason?': '', Role: { Kind: 'ClusterRole' } }   →   ['Name:\tweb', 'Role:', '  Kind:\tClusterRole']
 */

/**
 * The structure of a description. A string is one line, and an array prints its items in order. `false`, `null` and `undefined` print
 * nothing.
 */
export type Outline = string | Fields | readonly Outline[] | false | null | undefined;

/**
 * Labeled values. A simple value is printed after its label, and an array or nested Fields is indented below it. A label that ends in `?`
 * is omitted if its value is falsy or has no lines. Use `field` and `section` for labels that come from user data.
 */
export interface Fields {
  readonly [label: string]: Cell | Outline;
}

export type Cell = string | number | bigint | boolean | null | undefined;

export function linesOf(outline: Outline): string[] {
  if (typeof outline === 'string') return [outline];
  if (Array.isArray(outline)) return outline.flatMap(linesOf);
  return Object.entries((outline || {}) as Fields).flatMap(([key, value]) => {
    const label = key.replace(/\?$/, '');
    if (typeof value !== 'object' || value === null) return value || label === key ? field(label, value) : [];
    const lines = section(label, value);
    return lines.length > 1 || label === key ? lines : [];
  });
}

/** Indents each line of an outline. As in kubectl's output, text after a line break inside a value isn't indented. */
export const indent = (outline: Outline, margin = '  '): string[] => linesOf(outline).map((line) => margin + line);

export const row = (...cells: Cell[]): string => cells.join('\t');
export const field = (label: string, value: Cell): string => row(`${label}:`, value);
export const section = (label: string, body: Outline, margin?: string): string[] => [`${label}:`, ...indent(body, margin)];

/** Joins values into one field value, with each on its own line. */
export const stacked = (values: readonly string[] | undefined, none = '<none>'): string => (values?.length ? values.join('\n\t') : none);

/**
 * Returns one line per value, with the label only on the first. Unlike with `stacked`, they're separate lines, so `indent` affects them
 * all.
 */
export const hanging = (label: string, values: readonly string[]): string[] =>
  values.map((value, at) => (at ? row('', value) : field(label, value)));

export const orNone = (items: readonly Outline[] | undefined): Outline => (items?.length ? items : '<none>');

/** Returns a table's column titles, underlined with dashes. `widths` overrides the length of an underline. */
export const header = (titles: readonly string[], widths: Readonly<Record<string, number>> = {}): string[] => [
  row(...titles),
  row(...titles.map((title) => '-'.repeat(widths[title] ?? title.length))),
];

/** Returns the header and the rows, or nothing if there are no rows. */
export const table = (head: Outline, rows: readonly Outline[] | null | undefined): Outline => !!rows?.length && [head, rows];
