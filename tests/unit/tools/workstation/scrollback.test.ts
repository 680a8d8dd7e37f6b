/** What a terminal keeps of its output for a resume. */
import { expect, test } from 'vitest';
import { Scrollback } from '../../../../src/tools/workstation/scrollback.ts';

const SIZE = { columns: 10, rows: 4 };

function kept(chunks: Iterable<string>): string {
  const scrollback = new Scrollback(SIZE);
  for (const chunk of chunks) {
    scrollback.write(chunk);
    scrollback.flush();
  }
  return [...new Map(scrollback.pieces()).values()].join('');
}

test.each([
  ['wrapped rows as one line', '123456789日本\r\n', '123456789日本\r\n'],
  ['colors', 'a\x1b[31mb\x1b[mc', 'a\x1b[31mb\x1b[0mc\r\n'],
  ['the result of edits', '0123456789ab\x1b[1A\x1b[2Cx\x1b[J\ry', 'y123x\r\n'],
  ['no marks, modes or queries', 'a\x1b]133;C;"ls"\x07\x1b[6n\x1b[>4m\x1b[?1004h\x1bP$qm\x1b\\\x9b\x07b', 'ab\r\n'],
  ['nothing from before clear', 'a\r\n\x1b[H\x1b[2J\x1b[3Jb', 'b\r\n'],
  ['no full-screen program', 'a\r\n\x1b[?1049h\x1b[2Jvim\x1b[?1049lb\r\n\x1b[?1049hvim', 'a\r\nb\r\n'],
  ['no waiting prompt', 'out\x1b[?2004h$ half a long line', 'out\r\n'],
  ["a job's output after the prompt", '\x1b[?2004h$ job\r\n', '$ job\r\n'],
])('keeps %s, however the output is split', (_, output, expected) => {
  expect([kept([output]), kept(output), kept([expected])]).toEqual([expected, expected, expected]);
});

test('keeps the end of a flood, and changes only the last piece for another line', () => {
  const scrollback = new Scrollback(SIZE);
  for (let line = 0; line < 60_000; line++) scrollback.write(`${line}\r\n`);
  const before = new Map(scrollback.pieces());
  expect([...before.values()].join('')).toMatch(/^(59\d{3}\r\n){499,519}59999\r\n$/);
  scrollback.write('more\r\n');
  expect(scrollback.pieces().filter(([key, text]) => before.get(key) !== text)).toHaveLength(1);
});
