// Lays out the braces in a diff of Go values. Text is built from the inside out as plain strings. Each line starts with a margin (`-`, `+`
// or blank), and each enclosing pair of braces inserts a tab after that margin.

/** The diff markers at the start of a line. Kubernetes prints no-break spaces there. */
export const MARGINS = { before: '-\u00a0', after: '+\u00a0', both: '\u00a0\u00a0' } as const;
export const OMITTED = '...';
const WIDTH_MAX = 80;

/** One item between braces. Its text may have several lines. */
export interface Item {
  readonly margin: string;
  readonly label: string;
  readonly text: string;
}

const isOneLine = ({ text }: Item): boolean => !text.includes('\n');

/** Returns each item's label width. Adjacent one-line items with labels are padded to the longest label among them. */
function labelWidths(items: readonly Item[]): number[] {
  const widths = items.map((item) => (isOneLine(item) ? item.label.length : 0));
  // Give each run of nonzero widths its maximum, with one pass forward and one backward.
  for (let at = 1; at < widths.length; at++) widths[at] &&= Math.max(widths[at]!, widths[at - 1]!);
  for (let at = widths.length - 2; at >= 0; at--) widths[at] &&= Math.max(widths[at]!, widths[at + 1]!);
  return widths;
}

const enclose = (lines: readonly string[], margin: string): string => `{${lines.join('').replace(/\n../g, '$&\t')}\n${margin}}`;

/** Puts each item on its own line between braces. `margin` is the diff marker for the closing brace's line. */
export function stackedBraces(items: readonly Item[], margin: string): string {
  const widths = labelWidths(items);
  const lines = items.map(
    (item, at) => `\n${item.margin}${item.label.padEnd(widths[at]!)}${item.text}${item.text.startsWith(OMITTED) ? '' : ','}`,
  );
  return enclose(lines, margin);
}

/** Keeps the items on one line if they fit or are unchanged. Otherwise, a plain list wraps like a paragraph, and anything else is stacked. */
export function fittedBraces(items: readonly Item[], margin: string): string {
  const inline = items.map(({ label, text }) => label + text).join(', ');
  if (inline.length <= WIDTH_MAX || margin === MARGINS.both) return `{${inline}}`;
  if (items.some((item) => item.label !== '' || !isOneLine(item))) return stackedBraces(items, margin);
  let room = 0;
  const words = items.map(({ text }) => {
    const size = text.length + ', '.length;
    const fits = size <= room;
    room = (fits ? room : WIDTH_MAX) - size;
    return fits ? ` ${text},` : `\n${margin}${text},`;
  });
  return enclose(words, margin);
}
