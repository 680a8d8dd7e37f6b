/** fsGroup ownership of a volume's files. */
import { expect, it } from 'vitest';
import { applyFsGroup } from '../../../../../src/node/kubelet/volumes/ownership.ts';
import { createFileTree } from '../../../../../src/os/host/storage/file-tree.ts';
import { podNamed } from '../node-bench.ts';

function apply(securityContext: object, root = { mode: 0o700, gid: 0 }): string[] {
  const files = createFileTree({ nowMs: () => 0 });
  files.makeDirectory('/v', { mode: root.mode, owner: { uid: 0, gid: root.gid } });
  files.write('/v/file', '', { mode: 0o600 });
  files.changeOwner('/v/file', { uid: 5, gid: 0 });
  files.write('/outside', '', { mode: 0o600 });
  files.symlink('/outside', '/v/link');
  applyFsGroup(files, '/v', podNamed('web', { securityContext }));
  applyFsGroup(files, '/missing', podNamed('web', { securityContext }));
  return ['/v', '/v/file', '/outside'].map((path) => files.stat(path)!).map(({ mode, uid, gid }) => `${mode.toString(8)} ${uid}:${gid}`);
}

it.each([
  [{}, ['700 0:0', '600 5:0']],
  [{ fsGroup: 9 }, ['2770 0:9', '660 5:9']],
])('applies %j without following links', (securityContext, expected) => {
  expect(apply(securityContext)).toEqual([...expected, '600 0:0']);
});

it.each([
  ['OnRootMismatch', { mode: 0o2770, gid: 9 }, '600 5:0'],
  ['OnRootMismatch', { mode: 0o770, gid: 9 }, '660 5:9'],
  ['OnRootMismatch', { mode: 0o2770, gid: 8 }, '660 5:9'],
  ['Always', { mode: 0o2770, gid: 9 }, '660 5:9'],
])('with %s and the root %j leaves a file as %s', (fsGroupChangePolicy, root, expected) => {
  expect(apply({ fsGroup: 9, fsGroupChangePolicy }, root)[1]).toBe(expected);
});
