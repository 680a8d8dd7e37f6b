/** Parses, filters and sorts the API server's Table responses. */
import type { ListForm } from '#lab/watch';
import { parseTimeSpan } from '#stdlib';
import { stateTexts } from '#texts/en/states.ts';
import { podTone, type KubeObject, type PodObject } from '#diagnoses';
import { ageText } from '../../../model/lab-clock.ts';
import type { IconName } from '../../../components/icons.ts';

export interface Column {
  readonly name: string;
  readonly type: string;
  /** 0 for a default column, and higher for an `-o wide` column. */
  readonly priority: number;
}

/** A row's cells, with its object's metadata. */
export interface TableRow extends KubeObject {
  readonly cells: readonly unknown[];
  /** The lab time at which the row arrived. Ages in its cells are relative to this. */
  readonly receivedMs?: number;
}

interface TableBody {
  readonly metadata: { readonly resourceVersion: string };
  readonly columnDefinitions?: readonly Column[] | null;
  readonly rows?: readonly { readonly cells: readonly unknown[]; readonly object: { readonly metadata: KubeObject['metadata'] } }[];
}

const rowsOf = (body: unknown, receivedMs?: number): TableRow[] =>
  ((body as TableBody).rows ?? []).map(({ cells, object }) => ({ metadata: object.metadata, cells, receivedMs }));

/** Configures a watched list to use the Table format. It calls `onColumns` with the column definitions. */
export function tableForm(onColumns: (columns: readonly Column[]) => void, nowMs?: () => number | undefined): ListForm<TableRow> {
  return {
    accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json',
    items(body) {
      const { columnDefinitions } = body as TableBody;
      if (columnDefinitions) onColumns(columnDefinitions);
      return rowsOf(body, nowMs?.());
    },
    changed: (body) => rowsOf(body, nowMs?.()),
  };
}

const AGEING_COLUMNS = /^(Last Seen|First Seen|Last Schedule)$/;
const AGE = /(?:\d+[smhdy])+/;
const ageMs = (text: string): number => parseTimeSpan(AGE.exec(text)?.[0] ?? '') ?? 0;

/** Returns a cell's text, with any age updated to `nowMs`. */
export function cellText(column: Column, index: number, { cells, metadata, receivedMs }: TableRow, nowMs: number): string {
  if (column.name === 'Age' && metadata.creationTimestamp) return ageText(nowMs - Date.parse(metadata.creationTimestamp));
  const text = String(cells[index] ?? '');
  if (receivedMs === undefined || !(column.name === 'Restarts' || AGEING_COLUMNS.test(column.name))) return text;
  return text.replace(AGE, (age) => ageText(ageMs(age) + Math.max(0, nowMs - receivedMs)));
}

/** Appends "not ready" to the status of a running pod that isn't ready, because such a pod gets no traffic. */
export const withReadiness = (status: string, pod: PodObject | undefined): string =>
  status === 'Running' && pod && podTone(pod) === 'waiting' ? `${status}, ${stateTexts().words.unready}` : status;

/** Returns the color and icon for a status. */
export function statusStyle(status: string): { readonly tone: 'ok' | 'waiting' | 'bad' | 'plain'; readonly mark: IconName | '' } {
  if (/BackOff|Err|Fail|NotReady|Unknown|OOMKilled|Evicted|Invalid|Lost/.test(status)) return { tone: 'bad', mark: 'X' };
  if (/^Running,|Pending|SchedulingGated|Creating|Terminating|Init|Released|SchedulingDisabled|Suspended/.test(status))
    return { tone: 'waiting', mark: 'CircleDashed' };
  if (/Completed|Succeeded|Complete$/.test(status)) return { tone: 'plain', mark: 'Check' };
  return /Running|Ready|Active|Bound|Available/.test(status) ? { tone: 'ok', mark: 'Check' } : { tone: 'plain', mark: '' };
}

/** The order of the rows: a column's name (`Namespace` among them) and a direction. */
export interface Order {
  readonly column: string;
  readonly isDown: boolean;
}

/** Pads numbers with zeros, so that web-2 sorts before web-10. */
const sortable = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(16, '0'));

function keyFor(columns: readonly Column[], { column }: Order): (row: TableRow) => string {
  if (column === 'Namespace') return ({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`;
  // Invert the timestamp, so that ascending order puts the youngest first.
  if (column === 'Age') return ({ metadata }) => String(Number.MAX_SAFE_INTEGER - Date.parse(metadata.creationTimestamp ?? ''));
  const index = columns.findIndex(({ name }) => name === column);
  if (AGEING_COLUMNS.test(column))
    return ({ cells, receivedMs = 0 }) => String(Number.MAX_SAFE_INTEGER - Math.round(receivedMs) + ageMs(String(cells[index])));
  return ({ cells, metadata }) => String(cells[index] ?? metadata.name);
}

/**
 * Returns the sorted rows that match every word of `filter`, as text or as a label such as `app=web`. `keys` caches the sort keys for this
 * order.
 */
export function filterAndSort(
  rows: Iterable<TableRow>,
  columns: readonly Column[],
  filter: string,
  order: Order,
  keys = new WeakMap<TableRow, string>(),
): TableRow[] {
  const terms = filter
    .toLowerCase()
    .split(/\s+/)
    .filter((status) => status !== '');
  const key = keyFor(columns, order);
  const matching = [...rows].filter(({ cells, metadata }) => {
    if (terms.length === 0) return true;
    const labels = Object.entries(metadata.labels ?? {}).map((pair) => pair.join('=').toLowerCase());
    const text = `${metadata.namespace ?? ''} ${cells.join(' ')}`.toLowerCase();
    return terms.every((status) => text.includes(status) || labels.includes(status));
  });
  const sign = order.isDown ? -1 : 1;
  for (const row of matching) if (!keys.has(row)) keys.set(row, sortable(`${key(row)}\n${row.metadata.name}`));
  return matching
    .map((row) => ({ row, place: keys.get(row)! }))
    .sort((a, b) => (a.place < b.place ? -sign : a.place > b.place ? sign : 0))
    .map(({ row }) => row);
}

/** A row's identity. It uses the UID, so that a recreated object doesn't stay selected. */
export const idOf = ({ metadata }: TableRow): string => metadata.uid ?? metadata.name;
