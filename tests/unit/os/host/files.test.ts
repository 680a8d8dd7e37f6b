/** File trees: what rename(2) refuses, additions that cost what they add, and directories of an image that were removed and made anew. */
import { describe, expect, it } from 'vitest';
import type { Files } from '#host';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';
import { createOverlay } from '../../../../src/os/host/storage/overlay.ts';

const tree = (): Files => createFileTree({ nowMs: () => 0 });
const overlay = (): Files => createOverlay(tree(), [], () => 0);
const codeOf = (act: () => void): string => {
  try {
    act();
    return 'done';
  } catch (error) {
    return (error as { code: string }).code;
  }
};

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

it('a directory of an image that a container removes and makes anew is empty', () => {
  const image = tree();
  image.makeDirectory('/etc/conf', { recursive: true });
  image.write('/etc/conf/default', '');
  const files = createOverlay(image, [], () => 0);
  files.remove('/etc/conf', { recursive: true });
  expect(files.list('/etc')).toEqual([]);
  files.makeDirectory('/etc/conf');
  expect(files.list('/etc/conf')).toEqual([]);
  files.write('/etc/conf/own', 'x');
  expect(files.list('/etc/conf')).toEqual(['own']);
  expect(files.stat('/etc/conf/default')).toBeUndefined();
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

it("a container's links lead to its image and its mounts", () => {
  const [image, volume] = [tree(), tree()];
  image.makeDirectory('/etc');
  image.write('/etc/motd', 'a');
  volume.write('/key', 'secret');
  const files = createOverlay(image, [{ path: '/data', source: '/', files: volume, readOnly: true }], () => 0);
  for (const [path, target] of Object.entries({ '/conf': '/etc', '/note': 'conf/motd', '/etc/data': '../data', '/loop': 'loop' }))
    files.symlink(target, path);
  files.append('/note', 'b');
  expect([files.readText('/etc/motd'), image.readText('/etc/motd'), files.readText('/conf/data/key')]).toEqual(['ab', 'a', 'secret']);
  expect([codeOf(() => files.write('/conf/data/key', '')), codeOf(() => files.readText('/loop'))]).toEqual(['EROFS', 'ELOOP']);
  files.remove('/conf', { recursive: true });
  expect([files.list('/etc'), files.stat('/note'), files.readLink('/note')]).toEqual([['data', 'motd'], undefined, 'conf/motd']);
});
