/** `-w table` draws tables for members, endpoints and snapshots. As in etcdctl, other responses don't support this format. */
import type { Release } from '#releases';
import { CommandError, EXIT } from '../command.ts';
import { columnPrinter } from './columns.ts';
import type { Printer } from './printer.ts';

const unsupported = (): never => {
  throw new CommandError('table not supported as output format', EXIT.badFeature);
};

/** Draws a table with centered headings and right-aligned cells. */
function drawTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = headings.map((heading, at) => Math.max(heading.length, ...rows.map((row) => row[at]!.length)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const centred = (text: string, width: number): string => {
    const left = Math.floor((width - text.length) / 2);
    return ' '.repeat(left) + text + ' '.repeat(width - text.length - left);
  };
  const line = (cells: readonly string[], place: (text: string, width: number) => string): string =>
    `|${cells.map((cell, at) => ` ${place(cell, widths[at]!)} `).join('|')}|\n`;
  const body = rows.map((row) => line(row, (text, width) => text.padStart(width))).join('');
  return `${rule}${line(headings, centred)}${rule}${body}${rows.length > 0 ? rule : ''}`;
}

export const tablePrinter = (release: Release): Printer => ({
  format: 'table',
  get: unsupported,
  put: unsupported,
  del: unsupported,
  txn: unsupported,
  watch: unsupported,
  grant: unsupported,
  revoke: unsupported,
  keepAlive: unsupported,
  timeToLive: unsupported,
  leases: unsupported,
  memberAdd: unsupported,
  memberRemove: unsupported,
  memberUpdate: unsupported,
  memberPromote: unsupported,
  alarm: unsupported,
  moveLeader: unsupported,
  auth: unsupported,
  ...columnPrinter(release, drawTable),
  endpointHealth: (list) =>
    drawTable(
      ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
      list.map(({ endpoint, isHealthy, took, error }) => [endpoint, String(isHealthy), took, error]),
    ),
});
