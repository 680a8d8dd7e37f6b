import { expect, it } from 'vitest';
import { TableWidth } from '../../../../../../src/ui/features/workbench/terminal/table-width.ts';

const MESSAGE = '0/3 nodes are available: 1 node(s) had untolerated taint, 2 Insufficient cpu.';

it.each([
  ['a table', 'NAME   READY   AGE\r\n\x1b[32mweb\x1b[0m    1/1     日本語\r\n', 21],
  ['two columns with headings', 'NAME   CREATED AT\nweb    yesterday noon\n', 21],
  ['a row without headings', 'web   1/1   Running\n', 19],
  ['tabs', 'NAME\tSTATUS\nweb\tdeployed\n', 16],
  ['a box', '+----+---+---+\n| ID | A | B |\n', 14],
  ['events', `  Type    Reason  Message\n  Normal  Pulled  Done\n  Normal  Failed  ${MESSAGE}\n`, 0],
  ['an event without headings', `Normal  Failed  ${MESSAGE}\n`, 0],
  ['fields', 'Name:     web\n  Image:  nginx\n', 0],
  ['a message after a table', `A   B\n${MESSAGE}\n`, 5],
])('measures %s', (_, output, columns) => {
  const tables = new TableWidth();
  for (const character of output) tables.read(character);
  expect(tables.columns).toBe(columns);
});
