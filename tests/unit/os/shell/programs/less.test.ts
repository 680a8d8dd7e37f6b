import { beforeEach, describe, expect, it } from 'vitest';
import { bench, openTerminal, screen, type } from '../terminal-bench.ts';

beforeEach(openTerminal);

describe('less', () => {
  it('pages what a pipe brings, searches and quits', async () => {
    await type('seq 30 | less\r');
    expect(screen).toContain('\x1b[5;1H5\x1b[K');
    await type(' ');
    expect(screen).toContain('\x1b[1;1H6\x1b[K');
    await type('/22\r');
    expect(screen).toContain('\x1b[1;1H22\x1b[K');
    await type('/^2[4-9]\r');
    expect(screen).toContain('\x1b[1;1H24\x1b[K');
    await type('/(\r');
    expect(screen).toContain('Invalid pattern');
    await type('G');
    expect(screen).toContain('(END)');
    await type('q');
    await type('echo back\r');
    expect(screen).toContain('back\r\n');
  });

  it('passes text through where there is no terminal', async () => {
    expect((await bench.run('seq 3 | less')).stdout).toBe('1\n2\n3\n');
  });
});
