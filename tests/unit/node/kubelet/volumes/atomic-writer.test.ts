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
});
