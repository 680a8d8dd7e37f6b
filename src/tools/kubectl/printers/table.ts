/** Prints the server's Table for `kubectl get`, and adds the columns that the flags ask for. */
import type { Status, Table, TableRow } from '#apimachinery';
import { alignTabs } from '#stdlib';
import { goText } from '#stdlib/template';
import { tableLayout } from './layouts.ts';

export interface TableOptions {
  readonly wide: boolean;
  readonly noHeaders: boolean;
  readonly showLabels: boolean;
  readonly labelColumns: readonly string[];
  /** Whether to add a NAMESPACE column. */
  readonly withNamespace: boolean;
  /** A prefix for names, such as `deployment.apps`, when several kinds are shown. */
  readonly kindPrefix?: string;
  /** Whether to add an EVENT column, for a watch. */
  readonly withEvents: boolean;
}

/** Escapes the ESC and carriage return characters, so that a value can't move the terminal's cursor. */
export const escapeControls = (text: string): string => text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r');

/** Formats a table cell. It's cut off with `...` at its first line break, and escape characters are made visible. */
function cellText(cell: unknown): string {
  if (cell === null || cell === undefined) return '';
  const text = goText(cell);
  const end = text.search(/[\f\n\r]/);
  return escapeControls(end < 0 ? text : `${text.slice(0, end)}...`);
}

/** Formats labels as `a=1,b=2`. */
function formatLabels(labels: Readonly<Record<string, string>> | undefined): string {
  const names = Object.keys(labels ?? {}).sort();
  return names.length ? names.map((name) => `${name}=${labels![name]!}`).join(',') : '<none>';
}

const labelHeader = (label: string): string => label.slice(label.lastIndexOf('/') + 1).toUpperCase();

const STATUS_COLUMNS = ['Status', 'Reason', 'Message'].map((name) => ({
  name,
  type: 'string',
  format: '',
  description: '',
  priority: 0,
}));

/** Prints a Table. It keeps its column widths between calls, so that the rows of a watch line up. */
export class TablePrinter {
  private readonly widths: number[] = [];
  private columns: Table['columnDefinitions'] = null;
  private headerShown = false;

  constructor(private readonly options: TableOptions) {}

  private headers(): string {
    const { options } = this;
    const shown = (this.columns ?? []).filter(({ priority }) => options.wide || priority === 0).map(({ name }) => name.toUpperCase());
    return [
      ...(options.withEvents ? ['EVENT   '] : []),
      ...(options.withNamespace ? ['NAMESPACE'] : []),
      ...shown,
      ...options.labelColumns.map(labelHeader),
      ...(options.showLabels ? ['LABELS'] : []),
    ].join('\t');
  }

  private line(row: TableRow, event: string | undefined): string {
    const { options } = this;
    const metadata = row.object?.metadata;
    const cells = (this.columns ?? []).flatMap(({ priority, format }, at) => {
      if (!options.wide && priority !== 0) return [];
      const text = cellText(row.cells[at]);
      return [format === 'name' && options.kindPrefix ? `${options.kindPrefix}/${text}` : text];
    });
    return [
      ...(options.withEvents ? [(event ?? '').padEnd(8)] : []),
      ...(options.withNamespace ? [metadata?.namespace ?? ''] : []),
      ...cells,
      ...options.labelColumns.map((label) => metadata?.labels?.[label] ?? ''),
      ...(options.showLabels ? [formatLabels(metadata?.labels)] : []),
    ].join('\t');
  }

  /** Prints the error that ends a watch, under a header of its own. The row has no object, so it has no labels either. */
  printStatus({ status, reason, message }: Status): string {
    const { options } = this;
    const cells = [options.kindPrefix ? `${options.kindPrefix}/${status}` : status, reason, message].map(cellText);
    const row = [...(options.withEvents ? ['ERROR   '] : []), ...(options.withNamespace ? [''] : []), ...cells].join('\t');
    this.columns = STATUS_COLUMNS;
    return `${alignTabs(options.noHeaders ? row : `${this.headers()}\n${row}`, tableLayout, this.widths)}\n`;
  }

  /** The text of a table's rows, with the header the first time. */
  print(table: Table, event?: string): string {
    if (table.columnDefinitions?.length) this.columns = table.columnDefinitions;
    const lines = table.rows.map((row) => this.line(row, event));
    if (!this.headerShown && !this.options.noHeaders && lines.length > 0) {
      lines.unshift(this.headers());
      this.headerShown = true;
    }
    return lines.length === 0 ? '' : `${alignTabs(lines.join('\n'), tableLayout, this.widths)}\n`;
  }
}
