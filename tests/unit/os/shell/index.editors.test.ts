import { beforeEach, describe, expect, it } from 'vitest';
import { bench, file, openTerminal, screen, type } from './terminal-bench.ts';

beforeEach(openTerminal);

const START = 'one two three\nfour five\nsix\n';

describe('an editor that would overwrite something', () => {
  it.each([['nano -v a\r', '\x0b\x0f', 'view mode']])('refuses in %j %j', async (line, keys, message) => {
    for (const name of ['a', 'b']) bench.machine.files.write(`/home/student/${name}`, START);
    await type(line);
    await type(keys);
    expect(screen).toContain(message);
    expect([file('a'), file('b')]).toEqual([START, START]);
  });
});
