import { expect, it } from 'vitest';
import { createOverlay } from '../../../../../src/os/host/storage/overlay.ts';
import { codeOf, tree } from './fixtures.ts';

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
