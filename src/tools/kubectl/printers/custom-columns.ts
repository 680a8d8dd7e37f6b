/** Prints `-o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[*].image`, and the same columns from a file. */
import { parseJsonPath, relaxedJsonPath } from '#apimachinery';
import { alignTabs, errorMessage } from '#stdlib';
import { goText } from '#stdlib/template';
import { CommandError, PrintError } from '../errors.ts';
import { tableLayout } from './layouts.ts';
import { escapeControls } from './table.ts';

interface Column {
  readonly header: string;
  readonly template: string;
}

/** Parses a custom-columns spec. As in kubectl, every comma starts a new column, even inside brackets. */
export function parseColumns(spec: string): Column[] {
  return spec.split(',').map((column) => {
    const colon = column.indexOf(':');
    if (colon < 0) throw new CommandError(`unexpected custom-columns spec: ${column}, expected <header>:<json-path-expr>`);
    return { header: column.slice(0, colon), template: relaxedJsonPath(column.slice(colon + 1)) };
  });
}

/** Parses a custom-columns file, which has a line of headers and a line of paths. */
export function parseColumnsFile(text: string): Column[] {
  const [headers, paths] = (text.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line): string[] => line.match(/\S+/g) ?? []);
  if (!headers || !paths)
    throw new CommandError(
      `invalid template, missing ${headers ? 'spec' : 'header'} line. Expected format is one line of space separated headers, one line of space separated column specs.`,
    );
  if (headers.length !== paths.length)
    throw new CommandError(`number of headers (${headers.length}) and field specifications (${paths.length}) don't match`);
  return headers.map((header, at) => ({ header, template: relaxedJsonPath(paths[at]!) }));
}

/**
 * Returns a function that formats objects as rows. A watch calls it repeatedly, so it prints the header only once and never shrinks a
 * column.
 */
export function columnsWriter(columns: readonly Column[], hasHeader: boolean): (objects: readonly unknown[]) => string {
  const widths: number[] = [];
  const pending = hasHeader ? [columns.map(({ header }) => header)] : [];
  const flush = (): string =>
    alignTabs(
      pending
        .splice(0)
        .map((row) => `${row.join('\t')}\n`)
        .join(''),
      tableLayout,
      widths,
    );
  const cell = (values: unknown[]): string =>
    values.length > 0 ? escapeControls(values.map((value) => goText(value)).join(',')) : '<none>';
  return (objects) => {
    try {
      const paths = columns.map(({ template }) => parseJsonPath(template));
      for (const object of objects)
        pending.push(paths.map((path) => cell(path.find(object, { allowMissingKeys: true, format: goText }).flat())));
    } catch (error) {
      throw new PrintError(flush(), errorMessage(error));
    }
    return flush();
  };
}
