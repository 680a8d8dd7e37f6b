import { beforeEach, describe, expect, it } from 'vitest';
import { bench, file, openTerminal, screen, type } from '../terminal-bench.ts';

beforeEach(openTerminal);

const START = 'one two three\nfour five\nsix\n';

describe('nano', () => {
  const open = async (content: string | Uint8Array, options = ''): Promise<void> => {
    bench.machine.files.write('/home/student/g', content);
    await type(`nano ${options} g\r`);
  };

  it('shows its shortcuts, and writes with or without a confirming Enter', async () => {
    await type('nano g\r');
    for (const text of ['New File', 'Write Out', 'Exit', 'Where Is']) expect(screen).toContain(text);
    await type('hello\rworld\x7f\x0f');
    expect(screen).toContain('[ Wrote 2 lines ]');
    expect(file('g')).toBe('hello\nworl\n');
    await type('\r!\x18');
    expect(screen).toContain('Save modified buffer?');
    await type('y');
    expect(file('g')).toBe('hello\nworl!\n');
    expect(screen).toContain('\x1b[?1049l');
  });

  it.each([
    ['moves the lines that were cut in a row', '\x0b\x0b\x1b[B\x15', 'six\none two three\nfour five\n'],
    ['copies a line', '\x1b6\x15', `one two three\n${START}`],
    ['searches with ^W and ^F, and wraps around', '\x17SIX\r1\x06two\r2', 'one 2two three\nfour five\n1six\n'],
    ['replaces some matches and then all', '\x1co\r00\rna', 'one tw00 three\nf00ur five\nsix\n'],
    ['undoes a run of typed characters', 'abc\x05def\x1bu', `abc${START}`],
    ['goes to a line and deletes forward', '\x1f2,5\r\x1b[3~', START.replace('four five', 'fourfive')],
    ['types on the empty last line', '\x1b/seven', `${START}seven\n`],
    ['crosses line ends with the arrows', '\x05\x1b[C!', START.replace('four', '!four')],
    ['types nothing for keys that it does not know', '\x1b[15~\x1b[1;5C!', `o!${START.slice(1)}`],
    ['deletes a whole emoji', '😀😀\x7f', `😀${START}`],
  ])('%s', async (_title, keys, text) => {
    await open(START);
    await type(`${keys}\x13`);
    expect(file('g')).toBe(text);
  });

  it('keeps the indentation of a paste, and draws it once', async () => {
    await open('');
    await type('a:\r  b:\r    c: 1');
    expect(screen.split('\x1b[?25l')).toHaveLength(2);
    await type('\x13');
    expect(file('g')).toBe('a:\n  b:\n    c: 1\n');
  });

  it('keeps the text when a write fails, and asks before it overwrites another file', async () => {
    bench.machine.files.write('/home/student/other', START);
    await type('nano missing/g\r');
    await type('text\x18y\r');
    expect(screen).toContain('Error writing missing/g: No such file or directory');
    await type(`\x0f${'\x7f'.repeat(9)}other\r`);
    expect(screen).toContain('exists; OVERWRITE?');
    expect(file('other')).toBe(START);
    await type('y');
    expect(file('other')).toBe('text\n');
  });

  it('keeps DOS line ends and a byte order mark, and shows control characters as text', async () => {
    await open('\uFEFFa\x1b[2J\r\nb\r\n');
    expect(screen).toContain('a^[[2J');
    await type('new\r\x13');
    expect(bench.machine.files.readBytes('/home/student/g')).toEqual(new TextEncoder().encode('\uFEFFnew\r\na\x1b[2J\r\nb\r\n'));
  });

  it.each([
    ['Windows-1252', [0x47, 0xfc, 0x80, 0x0a], [0x78, 0x47, 0xfc, 0x80, 0x0a]],
    ['UTF-16', [0xff, 0xfe, 0xfc, 0, 0x0a, 0], [0xff, 0xfe, 0x78, 0, 0xfc, 0, 0x0a, 0]],
  ])('keeps the other bytes of a file in %s', async (_name, before, after) => {
    await open(Uint8Array.from(before));
    await type('x\x13');
    expect([...bench.machine.files.readBytes('/home/student/g')]).toEqual(after);
  });
});
