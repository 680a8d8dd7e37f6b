/** Finding marks in a growing output, placing them on a real terminal buffer, and measuring tables. */
import headless from '@xterm/headless';
import type { Terminal } from '@xterm/xterm';
import { describe, expect, it, vi } from 'vitest';
import type { Mark, Template } from '#lessons';
import { MarkSearch } from '../../../src/ui/features/course/steps/mark-search.ts';
import { cellsOf, OutputRows } from '../../../src/ui/features/workbench/terminal/output-rows.ts';
import { TableWidth } from '../../../src/ui/features/workbench/terminal/table-width.ts';
import { splitAtBoundaries } from '../../../src/ui/state/terminals/command-tracker.svelte.ts';
import { badgeText } from '../../../src/ui/state/terminals/terminal-mark.ts';

const searchFor = (text: string, more: Partial<Mark> = {}) =>
  new MarkSearch({ by: 'pattern', text: [text], isOnEveryLine: false, says: [], ...more });
const fill = (template: Template): string => template.join('');
const printed = (written: string) => ({ written, writtenLength: written.length });

describe('the search for a mark', () => {
  const OUTPUT = 'cpu: 1\r\nRequests:\r\n\x1b[1mcpu\x1b[0m: 250m\r\ncpu: 3';

  it.each([1, 7, 100])('finds the same words in chunks of %i characters', (size) => {
    const search = searchFor('cpu: (\\S+)', { below: 'Requests:', isOnEveryLine: true });
    for (let end = 0; end < OUTPUT.length; end += size) search.update(printed(OUTPUT.slice(0, end)), fill);
    expect(search.update(printed(OUTPUT), fill)).toEqual([
      { line: 2, start: 5, end: 9, text: 'cpu: 250m' },
      { line: 3, start: 5, end: 6, text: 'cpu: 3' },
    ]);
  });

  it('starts over when a value arrives, and when the screen is cleared', () => {
    const search = searchFor('250m');
    expect(search.update(printed(OUTPUT), () => undefined)).toEqual([]);
    expect(search.update(printed(OUTPUT), fill)).toMatchObject([{ line: 2 }]);
    expect(search.update(printed(`${OUTPUT}\x1b[2J250m`), fill)).toMatchObject([{ line: 0 }]);
  });

  it('keeps what it found in output that has been dropped since', () => {
    const search = searchFor('a', { isOnEveryLine: true });
    search.update(printed('a\nb\n'), fill);
    expect(search.update({ written: 'b\na\n', writtenLength: 6 }, fill)).toMatchObject([{ line: 0 }, { line: 2 }]);
  });
});

describe('the rows of an output', () => {
  async function start() {
    const terminal = new headless.Terminal({ cols: 20, rows: 4, scrollback: 30, convertEol: true, allowProposedApi: true }) as Terminal;
    const write = (text: string) => new Promise<void>((resolve) => terminal.write(text, resolve));
    await write('key\n$ command\n');
    const rows = new OutputRows(terminal);
    const place = (line: number, text: string) => {
      const words = { line, text, start: text.indexOf('key'), end: text.indexOf('key') + 3 };
      rows.update();
      const found = rows.find(words);
      return found && cellsOf(terminal, found, words).map(({ row, start, end }) => `${row}:${start}-${end}`);
    };
    return { terminal, write, rows, place };
  }

  it.each([
    ['a\tkey', ['2:8-11'], ['2:8-11']],
    [`${'x'.repeat(19)}key`, ['2:19-20', '3:0-2'], ['2:19-22']],
    [`${'x'.repeat(19)}日本 key`, ['3:5-8'], ['2:24-27']],
  ])('places the word in %j at two widths', async (text, narrow, wide) => {
    const { terminal, write, rows, place } = await start();
    await write(`${text}\n`);
    rows.finish();
    expect(place(0, text)).toEqual(narrow);
    terminal.resize(40, 4);
    expect(place(0, text)).toEqual(wide);
  });

  it('tells equal lines apart, including one that shares its row with the prompt', async () => {
    const { write, rows, place } = await start();
    await write('key\nkey\nkey');
    rows.finish();
    await write('$ next\nkey\n');
    expect([0, 1, 2].flatMap((line) => place(line, 'key'))).toEqual(['2:0-3', '3:0-3', '4:0-3']);
    await write('\x1b[H\x1b[2J\x1b[3Jkey\n');
    expect(place(0, 'key')).toBeUndefined();
  });

  it('follows a watch beyond the scrollback, and reads only its new rows', async () => {
    const { terminal, write, rows, place } = await start();
    const getLine = vi.spyOn(terminal.buffer.active, 'getLine');
    for (let line = 0; line < 100; line++) await write(`key ${line}\n`).then(() => rows.update());
    expect(getLine.mock.calls.length).toBeLessThan(600);
    expect([place(0, 'key 0'), place(99, 'key 99')]).toEqual([undefined, ['32:0-3']]);
  });
});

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

it.each([
  [[9, 0], '2,1'],
  [[0, 5, 9], '1–3'],
  [[0, 9, 5], '1,3,2'],
])('gives marks at the columns %j the badge %s', (starts, text) => {
  expect(badgeText(starts.map((start, at) => ({ start, number: at + 1 })))).toBe(text);
});

it('cuts output where commands and prompts start and end', () => {
  const pieces = ['ls\r\n\x1b[?2004l', '\x1b]133;C;"ls"\x07', 'a\r\n\x1b]133;D;0\x07', '\x1b]133;A\x07\x1b[?2004h'];
  expect(splitAtBoundaries(pieces.join(''))).toEqual(pieces);
  expect(splitAtBoundaries('')).toEqual(['']);
});
