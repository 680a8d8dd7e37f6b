/** Aligns tab-separated text with spaces. The output matches that of Go's text/tabwriter for left-aligned columns. */

/** A column is as wide as its longest cell plus `padding`, and at least `minWidth`. */
export interface TabLayout {
  readonly minWidth: number;
  readonly padding: number;
}

/** A column's width. The cells that line up share one object, so a long cell also widens the cells above it. */
interface Column {
  width: number;
}

const codePointCount = (text: string): number => (/[\ud800-\udbff]/.test(text) ? [...text].length : text.length);

/**
 * Aligns text by replacing each tab with spaces. Each tab ends a cell, and a column spans consecutive lines that have a cell for it. With
 * `remembered`, columns never shrink: the array holds their widths, and is updated for the next call.
 */
export function alignTabs(text: string, { minWidth, padding }: TabLayout, remembered?: number[]): string {
  let above: readonly { readonly column: Column }[] = [];
  const lines = text.split('\n').map((line) => {
    const parts = line.split('\t');
    const tail = parts.pop()!;
    const cells = parts.map((content, index) => {
      const length = codePointCount(content);
      const column = above[index]?.column ?? { width: remembered?.[index] ?? 0 };
      column.width = Math.max(column.width, minWidth, length + padding);
      if (remembered) remembered[index] = column.width;
      return { content, length, column };
    });
    above = cells;
    return { cells, tail };
  });
  return lines
    .map(({ cells, tail }) => cells.map(({ content, length, column }) => content + ' '.repeat(column.width - length)).join('') + tail)
    .join('\n');
}

/** Aligns rows of cells, and ends each row with a line break. */
export function formatTable(rows: readonly (readonly string[])[], layout: TabLayout): string {
  return alignTabs(rows.map((row) => `${row.join('\t')}\n`).join(''), layout);
}
