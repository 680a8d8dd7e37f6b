import { beforeEach, describe, expect, it } from 'vitest';
import { writeProjection } from '../../../../../src/node/kubelet/volumes/atomic-writer.ts';
import { createFileTree } from '../../../../../src/os/host/storage/file-tree.ts';

const file = (content: string) => ({ content, mode: 0o644 });

describe('the files of a projection', () => {
  let files: ReturnType<typeof createFileTree>;
  const first = new Map([
    ['a.txt', file('one')],
    ['deep/b.txt', file('two')],
  ]);

  beforeEach(() => {
    files = createFileTree({ nowMs: () => 0 });
    writeProjection(files, '/v', first, Date.UTC(2026, 0, 5, 9, 0, 13, 123));
  });

  it('are links through ..data into a directory named after the time', () => {
    expect(files.list('/v')).toEqual(['..2026_01_05_09_00_13.123000000', '..data', 'a.txt', 'deep']);
    expect(files.readLink('/v/..data')).toBe('..2026_01_05_09_00_13.123000000');
    expect(files.readLink('/v/a.txt')).toBe('..data/a.txt');
    expect(files.readText('/v/deep/b.txt')).toBe('two');
  });

  it('stay as they are while nothing changes', () => {
    writeProjection(files, '/v', first, Date.UTC(2026, 0, 5, 9, 1));
    expect(files.readLink('/v/..data')).toBe('..2026_01_05_09_00_13.123000000');
  });

  it('change all at once, those that are gone too', () => {
    writeProjection(files, '/v', new Map([['a.txt', file('changed')]]), Date.UTC(2026, 0, 5, 9, 2));
    expect(files.list('/v')).toEqual(['..2026_01_05_09_02_00.000000000', '..data', 'a.txt']);
    expect(files.readText('/v/a.txt')).toBe('changed');
  });

  it.each([
    ['content', file('new'), undefined, { mode: 0o644, uid: 0, gid: 0 }],
    ['mode', { ...file('one'), mode: 0o400 }, undefined, { mode: 0o400 }],
    ['owner', { ...file('one'), uid: 7 }, undefined, { uid: 7 }],
    ['group', file('one'), 9, { mode: 0o644, gid: 9 }],
    ['mode and group', { ...file('one'), mode: 0o600 }, 9, { mode: 0o640, gid: 9 }],
  ])('are rewritten if the %s of one changes, even in the same millisecond', (_, changed, gid, stat) => {
    writeProjection(files, '/v', new Map([...first, ['a.txt', changed]]), Date.UTC(2026, 0, 5, 9, 0, 13, 123), gid);
    expect(files.list('/v')).toEqual(['..2026_01_05_09_00_13.1230000001', '..data', 'a.txt', 'deep']);
    expect([files.readText('/v/a.txt'), files.stat('/v/a.txt')]).toMatchObject([changed.content, stat]);
  });

  it('gain a link for a new key', () => {
    writeProjection(files, '/v', new Map([...first, ['c.txt', file('three')]]), 1);
    expect([files.readText('/v/a.txt'), files.readText('/v/c.txt')]).toEqual(['one', 'three']);
  });

  it('lose a file from a subdirectory', () => {
    writeProjection(files, '/v', new Map([...first, ['deep/c.txt', file('three')]]), 1);
    writeProjection(files, '/v', first, 2);
    expect(files.list('/v/deep')).toEqual(['b.txt']);
  });

  it('are compared byte by byte if they are binary', () => {
    const write = (byte: number, nowMs: number): string => {
      writeProjection(files, '/v', new Map([['key', { content: Uint8Array.of(byte), mode: 0o644 }]]), nowMs);
      return files.readLink('/v/..data').slice(-9, -6);
    };
    expect([write(255, 1), write(255, 2), write(254, 3)]).toEqual(['001', '001', '003']);
  });

  it('are in setgid directories with an fsGroup', () => {
    writeProjection(files, '/new/v', first, 0, 9);
    expect(['/new/v', '/new/v/..data', '/new/v/deep'].map((path) => files.stat(path))).toMatchObject(
      Array(3).fill({ mode: 0o2755, gid: 9 }),
    );
  });

  it('are updated after an interrupted update', () => {
    files.symlink('gone', '/v/..data_tmp');
    writeProjection(files, '/v', new Map([['a.txt', file('changed')]]), 0);
    expect(files.readText('/v/a.txt')).toBe('changed');
  });
});
