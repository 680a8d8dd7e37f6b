/** A pseudo-terminal between the keyboard and a program, in Linux's default mode unless a test changes it. */
import { expect, test } from 'vitest';
import { createPseudoTerminal } from '#host';
import { Cursor } from '../../../../../src/os/host/terminal/cursor.ts';
import { RAW_INPUT } from '../../../../../src/os/host/terminal/mode.ts';
import { forwardInput, type RemoteInput } from '../../../../../src/os/host/terminal/remote.ts';

function open() {
  const seen = { screen: '', signals: [] as string[] };
  const write = (chunk: string | Uint8Array) => Promise.resolve(void (seen.screen += Buffer.from(chunk).toString()));
  const device = createPseudoTerminal(
    { write, close: () => undefined },
    { size: { columns: 80, rows: 24 }, onSignal: (signal) => seen.signals.push(signal) },
  );
  return { ...device, seen, read: async () => new TextDecoder().decode(await device.stdio.stdin.read()) };
}

test.each([
  ['Backspace erases a character', 'ab\x7fc\r', 'ac\n'],
  ['Ctrl+W erases a word', 'a bc \x17d\r', 'a d\n'],
  ['Ctrl+U erases the line', 'a b\x15c\r', 'c\n'],
  ['Ctrl+V takes the next key literally', '\x16\x03\r', '\x03\n'],
  ['Ctrl+D sends the line without a newline', 'a\x04', 'a'],
])('%s', async (_title, keys, line) => {
  const { keyboard, read } = open();
  await keyboard.write(keys);
  expect(await read()).toBe(line);
});

test('Ctrl+C discards the line, is echoed and sends SIGINT', async () => {
  const { keyboard, read, seen } = open();
  await keyboard.write('a\x03b\r');
  expect(await read()).toBe('b\n');
  expect(seen).toEqual({ screen: 'a^Cb\r\n', signals: ['INT'] });
});

test('raw mode passes every key on without an echo', async () => {
  const { keyboard, read, seen, stdio } = open();
  stdio.terminal.setMode(RAW_INPUT);
  await keyboard.write('a\x7f\x03\r');
  expect(await read()).toBe('a\x7f\x03\r');
  expect(seen).toEqual({ screen: '', signals: [] });
});

test('a remote command gets each window size, until the local terminal takes its mode back', () => {
  const { stdio, resize } = open();
  const sent: RemoteInput[] = [];
  const stop = forwardInput(stdio, { stdin: true, tty: true }, (message) => Promise.resolve(void sent.push(message)));
  expect(stdio.terminal.mode.icanon).toBe(false);
  resize({ columns: 40, rows: 10 });
  stop();
  resize({ columns: 20, rows: 5 });
  expect(sent).toEqual([{ resize: { columns: 80, rows: 24 } }, { resize: { columns: 40, rows: 10 } }]);
  expect(stdio.terminal.mode.icanon).toBe(true);
});

test.each([
  [['abc\rd'], 1],
  [['a\tb'], 9],
  [['日本'], 4],
  [['a\x1b[3', '1mb'], 2],
  [['\x1b[2;5H'], 4],
  [['twelve chars'], 2],
])('after %j the cursor is in column %i of 10', (chunks, column) => {
  const cursor = new Cursor();
  for (const chunk of chunks) cursor.follow(chunk, 10);
  expect(cursor.column).toBe(column);
});
