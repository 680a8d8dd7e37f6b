import { expect, it } from 'vitest';
import { FileError, type AppArmorProfile, type AppArmorRule, type Files } from '#host';
import { confinedFiles } from '../../../../src/node/containerd/apparmor.ts';
import { filesWith } from './files-with.ts';

const ALL: AppArmorRule = { patterns: ['/**'], permissions: 'rw' };

function confinedBy(rules: AppArmorRule[] | undefined, mode: AppArmorProfile['mode'] = 'enforce', uid = 0) {
  const files = filesWith({ '/etc/a.conf': 'a', '/etc/sub/b': 'b', '/tmp/free': '' });
  files.symlink('/etc/a.conf', '/tmp/link');
  return confinedFiles(files, uid, () => rules && { name: 'test', mode, rules });
}
function isDenied(access: () => unknown): boolean {
  try {
    access();
    return false;
  } catch (error) {
    if (error instanceof FileError && error.code === 'EACCES') return true;
    throw error;
  }
}

it.each([
  ['/etc/a.conf', true],
  ['/etc/a', false],
  ['/etc/a.conf?', false],
  ['/etc/*', true],
  ['/*', false],
  ['/**', true],
  ['/etc/*.conf', true],
  ['/etc/a*.conf', true],
  ['/etc/?.conf', true],
  ['/etc?a.conf', false],
  ['/etc/[a-c].conf', true],
  ['/etc/[x-z].conf', false],
  ['/etc/a\\.conf', true],
])('the pattern %s matches /etc/a.conf: %s', (pattern, isMatch) => {
  expect(isDenied(() => confinedBy([{ patterns: [pattern], permissions: 'r' }]).readText('/etc/a.conf'))).toBe(!isMatch);
});

it.each([
  ['/etc/', '/etc', true],
  ['/etc', '/etc', false],
  ['/etc/*', '/etc', false],
  ['/', '/', true],
])('the pattern %s matches the directory %s: %s', (pattern, path, isMatch) => {
  expect(isDenied(() => confinedBy([{ patterns: [pattern], permissions: 'r' }]).list(path))).toBe(!isMatch);
});

it.each<[string, (files: Files) => unknown, boolean]>([
  ['reading', (files) => files.readBytes('/etc/a.conf'), false],
  ['writing', (files) => files.write('/etc/new', ''), true],
  ['appending', (files) => files.append('/etc/a.conf', ''), true],
  ['writing through a link', (files) => files.write('/tmp/link', ''), true],
  ['removing that link', (files) => files.remove('/tmp/link'), false],
  ['renaming that link', (files) => files.rename('/tmp/link', '/tmp/new'), false],
  ['renaming', (files) => files.rename('/etc/a.conf', '/tmp/new'), true],
  ['creating a link', (files) => files.symlink('/tmp/free', '/etc/new'), true],
  ['creating a directory', (files) => files.makeDirectory('/etc/new'), true],
  ['ensuring an existing directory', (files) => files.makeDirectory('/etc/sub', { recursive: true }), false],
  ['removing the parent', (files) => files.remove('/etc', { recursive: true }), true],
  ['chmod', (files) => files.changeMode('/etc/a.conf', 0), true],
  ['chown', (files) => files.changeOwner('/etc/a.conf', { uid: 1, gid: 1 }), true],
  ['touch', (files) => files.changeTime('/etc/a.conf', 0), true],
])('a rule that denies writes below /etc decides on %s', (_title, access, expected) => {
  expect(isDenied(() => access(confinedBy([ALL, { patterns: ['/etc/**'], permissions: 'w', isDenial: true }])))).toBe(expected);
});

it('allows everything without a profile, and in complain mode all but explicit denials', () => {
  const read = (files: Files) => isDenied(() => files.readText('/tmp/free'));
  expect([confinedBy(undefined), confinedBy([], 'complain'), confinedBy([{ ...ALL, isDenial: true }], 'complain')].map(read)).toEqual([
    false,
    false,
    true,
  ]);
});

it("applies an owner rule to the user's own and new files", () => {
  const write = (uid: number, path: string) => isDenied(() => confinedBy([{ ...ALL, isForOwner: true }], 'enforce', uid).write(path, ''));
  expect([write(0, '/tmp/free'), write(1, '/tmp/free'), write(1, '/tmp/new')]).toEqual([false, true, false]);
});

it('reports a missing file as missing, and carries out what it allows', () => {
  const files = confinedBy([{ patterns: ['/tmp/free', '/tmp/new/'], permissions: 'w' }]);
  expect(() => files.readText('/none')).toThrow(expect.objectContaining({ code: 'ENOENT' }));
  files.remove('/tmp/free');
  files.makeDirectory('/tmp/new');
  expect([files.stat('/tmp/free'), files.stat('/tmp/new')?.kind]).toEqual([undefined, 'directory']);
});
