import headless from '@xterm/headless';
import type { Terminal } from '@xterm/xterm';
import { describe, expect, it, vi } from 'vitest';
import { cellsOf, OutputRows } from '../../../../../../src/ui/features/workbench/terminal/output-rows.ts';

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
