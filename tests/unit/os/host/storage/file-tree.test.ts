import { describe, expect, it } from 'vitest';
import type { Files } from '#host';
import { createOverlay } from '../../../../../src/os/host/storage/overlay.ts';
import { codeOf, tree } from './fixtures.ts';

const overlay = (): Files => createOverlay(tree(), [], () => 0);

describe.each([
  ['a tree', tree],
  ['a container’s files', overlay],
])('moving in %s', (_where, make) => {
  it.each([
    ['/a', '/a/b', 'EINVAL'],
    ['/a', '/a/c/d', 'EINVAL'],
    ['/a', '/a', 'done'],
    ['/a', '/ab', 'done'],
    ['/a', '/empty', 'done'],
    ['/a', '/full', 'ENOTEMPTY'],
    ['/a', '/file', 'ENOTDIR'],
    ['/file', '/empty', 'EISDIR'],
    ['/file', '/file', 'done'],
    ['/none', '/x', 'ENOENT'],
    ['/link', '/x', 'done'],
  ])('%s to %s: %s', (from, to, outcome) => {
    const files = make();
    for (const path of ['/a/c', '/empty', '/full/d']) files.makeDirectory(path, { recursive: true });
    files.write('/file', 'text');
    files.symlink('file', '/link');
    expect(codeOf(() => files.rename(from, to))).toBe(outcome);
    if (from === '/a') expect(files.list(outcome === 'done' ? to : from)).toEqual(['c']);
    if (from === '/link') expect(files.readLink(to)).toBe('file');
    expect(files.readText('/file')).toBe('text');
  });
});

it('bytes are added to a file without copying all there is each time, and copies of the file do not see each other', () => {
  const files = tree();
  const part = new Uint8Array(100).fill(1);
  files.write('/f', part);
  const buffers = new Set<ArrayBufferLike>();
  for (let count = 1; count < 4_000; count++) {
    files.append('/f', part);
    buffers.add(files.readBytes('/f').buffer);
  }
  // Each of these was a copy of all there was.
  expect(buffers.size).toBeLessThan(12);
  expect(files.stat('/f')!.sizeBytes).toBe(4_000 * part.length);
  files.write('/copy', files.readBytes('/f'));
  files.append('/copy', Uint8Array.of(2));
  files.append('/f', Uint8Array.of(3, 4));
  expect(files.readBytes('/copy').subarray(-2)).toEqual(Uint8Array.of(1, 2));
  expect(files.readBytes('/f').subarray(-3)).toEqual(Uint8Array.of(1, 3, 4));
});
