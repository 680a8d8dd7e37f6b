import { expect, it } from 'vitest';
import type { Kernel, Program } from '#host';
import { executableText } from '#shell';
import { findExecutable, generatedFile, LazyMount, sandboxMounts, unpack } from '../../../../src/node/containerd/root-filesystem.ts';
import { app, rootProcess } from './app.ts';
import { filesWith } from './files-with.ts';

const program: Program = async () => 0;
const resolved = { image: { ...app, programs: { '/bin/sh': program, tool: program } }, release: app.releases[0]! };

function find(...argv: string[]) {
  const root = filesWith({
    '/bin/sh': executableText('/bin/sh'),
    '/opt/tool': executableText('/opt/tool'),
    '/bin/etcd': executableText('machine/etcd'),
    '/bin/script': '#! /bin/sh -e\necho',
    '/bin/loop': '#!/bin/loop\n',
    '/bin/text': '  /bin/sh\n',
    '/first/sh/file': '',
    '/first/script': '',
  });
  root.changeMode('/first/script', 0o644);
  root.symlink('sh', '/bin/relative');
  root.symlink('/bin/relative', '/bin/absolute');
  const found = findExecutable(root, resolved, argv, { PATH: '/first:/bin' }, '/opt', (text) =>
    text.includes('machine/') ? program : undefined,
  );
  return [...found.argv, ...(found.machineName ? [`(${found.machineName})`] : [])].join(' ');
}

it.each([
  ['sh', 'sh x'],
  ['absolute', 'absolute x'],
  ['./tool', './tool x'],
  ['../bin//./script', '/bin/sh -e /bin/script x'],
  ['script', '/bin/sh -e /bin/script x'],
  ['etcd', 'etcd x (etcd)'],
])('runs %s as %s', (name, expected) => expect(find(name, 'x')).toBe(expected));

it.each([
  ['', 'no command specified'],
  ['tool', 'executable file not found in $PATH'],
  ['/none', 'stat /none: no such file or directory'],
  ['/bin', 'is a directory'],
  ['/first/script', 'permission denied'],
  ['text', 'exec /bin/text: exec format error'],
  ['loop', 'exec /bin/loop: exec format error'],
])('refuses to run "%s"', (name, message) => expect(() => find(name)).toThrow(message));

it('unpacks files, directories and links with their modes and owners', async () => {
  const files = unpack((await rootProcess()).kernel, [
    ['/a/b/text', 'text'],
    ['/tool', { content: 'tool', mode: 0o755 }],
    ['/c/d', { directory: true, mode: 0o700, owner: { uid: 5, gid: 6 } }],
    ['/link', { link: '/tool' }],
  ]);
  expect(['/a/b/text', '/link', '/c/d'].map((path) => files.stat(path))).toMatchObject([
    { mode: 0o644 },
    { mode: 0o755 },
    { kind: 'directory', mode: 0o700, uid: 5 },
  ]);
});

it.each([
  [undefined, 1],
  [true, 2],
])('fills a lazy mount on access (live: %s)', async (isLive, expected) => {
  let fills = 0;
  const mount = new LazyMount(
    (await rootProcess()).kernel,
    generatedFile('/a', 0o444, () => String(fills++), isLive),
    undefined,
  );
  expect([fills, mount.files === mount.files, fills]).toEqual([0, true, expected]);
});

it("leaves out the runtime's files that the pod mounts itself", () => {
  const mounts = sandboxMounts({} as Kernel, { hostname: 'pod', resolvConf: '' }, [{ containerPath: '/etc/hosts' }]);
  expect(mounts.map(({ path }) => path)).toEqual(['/etc/hostname', '/etc/resolv.conf']);
});
