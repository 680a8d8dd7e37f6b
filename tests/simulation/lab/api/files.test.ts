/** `lab.files` in a simulated lab: what it reads and writes, and that a refusal changes nothing. */
// @covers src/kubernetes/contracts/workstation-files.ts
// @covers src/tools/workstation/files/operations.ts
// @covers src/tools/workstation/files/transaction.ts
import { strToU8, unzipSync, zipSync, type Zippable } from 'fflate';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Lab, UploadEntry } from '#lab';
import { CURRENT } from '#releases';
import { createLab } from '../../../../src/lab/library/simulated.ts';

const MEBIBYTE = 1024 ** 2;
const EVERY_BYTE = Uint8Array.from({ length: 256 }, (_, byte) => byte);

let lab: Lab;
const sh = async (line: string): Promise<string> => (await lab.run(line)).stdout;
const archive = (files: Zippable, path = 'work.zip'): UploadEntry => ({ path, data: zipSync(files), unzip: true });

/** An archive of one file, with a field of its central header changed. */
function patched(change: (view: DataView, headerAt: number) => void, name = 'a.txt'): UploadEntry {
  const data = zipSync({ [name]: strToU8('text '.repeat(100)) });
  const view = new DataView(data.buffer);
  change(view, view.getUint32(data.length - 6, true));
  return { path: 'work.zip', data, unzip: true };
}

beforeAll(async () => {
  lab = await createLab({ kubernetesVersion: CURRENT, workers: 0 });
  await lab.ready;
});
afterAll(() => lab.close());

describe('reading and writing', () => {
  test('every kind of data arrives byte for byte, in directories that are created for it', async () => {
    const view = Buffer.from([9, ...EVERY_BYTE, 9]).subarray(1, 257);
    for (const [at, data] of [EVERY_BYTE, EVERY_BYTE.buffer, view, new Blob([EVERY_BYTE])].entries()) {
      await lab.files.write(`kinds/deep/${at}`, data);
      expect(await lab.files.read(`~/kinds/deep/${at}`)).toEqual(EVERY_BYTE);
    }
    await lab.files.write('kinds/text', '\ufeffä\r\n');
    expect(await sh('xxd -p kinds/text')).toBe('efbbbfc3a40d0a\n');
    expect(await lab.files.readText('/home/student/kinds/text')).toBe('\ufeffä\r\n');
  });

  test("a file doesn't share memory with the caller", async () => {
    const data = Uint8Array.of(1);
    await lab.files.write('own', data);
    data[0] = 2;
    (await lab.files.read('own'))[0] = 3;
    expect(await lab.files.read('own')).toEqual(Uint8Array.of(1));
  });

  test('list and stat show what the shell made, and only stat follows a link', async () => {
    await sh('mkdir -p listed/sub && echo hi > listed/a && ln -s a listed/link');
    expect(await lab.files.list('listed')).toMatchObject([
      { name: 'a', type: 'file', size: 3 },
      { name: 'link', type: 'symlink' },
      { name: 'sub', type: 'directory', size: 0 },
    ]);
    expect(await lab.files.stat('listed/link')).toMatchObject({ name: 'link', type: 'file', size: 3 });
    expect(await lab.files.stat('listed/none')).toBeUndefined();
  });

  test('each change is reported, and survives a power cut right after it', async () => {
    const changes: unknown[] = [];
    const stop = lab.on('change', (change) => changes.push(change));
    await lab.files.list();
    await lab.files.makeDirectory('samples');
    await lab.time.step(1);
    expect(changes).toEqual([]);
    await lab.files.write('kept/a', EVERY_BYTE);
    await lab.time.step(1);
    expect(changes).toEqual([{ machine: 'workstation' }]);
    stop();
    await lab.files.write('kept/gone/b', 'b');
    await lab.files.rename('kept/a', 'kept/moved/a');
    await lab.files.makeDirectory('kept/empty');
    await lab.files.remove('kept/gone');
    await lab.machines.powerOff('workstation');
    await expect(lab.files.list()).rejects.toThrow('the workstation is switched off');
    await lab.machines.powerOn('workstation');
    expect(await sh('find kept | sort')).toBe('kept\nkept/empty\nkept/moved\nkept/moved/a\n');
    expect(await lab.files.read('kept/moved/a')).toEqual(EVERY_BYTE);
  });

  test('a restored snapshot takes a write back', async () => {
    await lab.files.write('undone', 'before');
    const { id } = await lab.snapshots.take();
    await lab.files.write('undone', 'after');
    await lab.snapshots.restore(id);
    expect(await lab.files.readText('undone')).toBe('before');
  });
});

describe('uploads', () => {
  test('an upload names the files that it would replace, and then skips or replaces them', async () => {
    await lab.files.write('again/a', 'old');
    const entries = [
      { path: 'a', data: 'new' },
      { path: 'b', data: 'b' },
    ];
    await expect(lab.files.upload(entries, { directory: 'again' })).rejects.toMatchObject({ code: 'EEXIST', paths: ['again/a'] });
    expect(await sh('cat again/*')).toBe('old');
    expect(await lab.files.upload(entries, { directory: 'again', existing: 'skip' })).toEqual(['b']);
    expect(await sh('cat again/*')).toBe('oldb');
    await lab.files.upload(entries, { directory: 'again', existing: 'replace' });
    expect(await sh('cat again/*')).toBe('newb');
  });

  test('archives from Windows, macOS and Unix unpack as their authors saw them', async () => {
    const entries = [
      archive({ 'win\\a.yaml': EVERY_BYTE, '__MACOSX/._a.yaml': EVERY_BYTE, '.DS_Store': EVERY_BYTE, empty: {} }),
      archive({ 'run.sh': [strToU8('echo ran'), { os: 3, attrs: 0o100755 << 16, level: 0 }] }),
      patched((view, at) => view.setUint8(at + 46, 0x9a), 'Ubung'),
    ];
    await lab.files.upload(entries, { directory: 'unpacked' });
    expect(await sh('cd unpacked; find . | sort; ./run.sh; cd')).toBe('.\n./empty\n./run.sh\n./win\n./win/a.yaml\n./Übung\nran\n');
    expect(await lab.files.read('unpacked/win/a.yaml')).toEqual(EVERY_BYTE);
  });

  test('a name that macOS decomposed can be typed', async () => {
    const entries = [{ path: 'Öl'.normalize('NFD'), data: 'a' }, archive({ ['Übung/ä'.normalize('NFD')]: strToU8('b') })];
    expect(await lab.files.upload(entries, { directory: 'mac' })).toEqual(['Öl', 'Übung/ä']);
    expect(await sh('cat mac/Öl mac/Übung/ä')).toBe('ab');
  });

  test("kubectl applies a manifest as PowerShell saves it, and doesn't print a name's control characters", async () => {
    const manifest = (name: string): string => `\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: "${name}"\r\n`;
    await lab.files.upload([
      { path: 'saved/a.yaml', data: Buffer.from(manifest('web'), 'utf16le') },
      { path: 'saved/b.yaml', data: manifest('\\e[32mweb') },
    ]);
    const { stdout, stderr } = await lab.run('kubectl apply -f saved');
    expect(stdout).toBe('configmap/web created\n');
    expect(stderr).toContain('The ConfigMap "\\x1b[32mweb" is invalid');
  });

  test('a directory becomes a zip that can be uploaded again', async () => {
    await lab.files.write('packed/ü/bytes', EVERY_BYTE);
    await sh('mkdir packed/empty; ln -s ü/bytes packed/link');
    const data = await lab.files.zip('packed');
    const none = new Uint8Array();
    const expected = { 'packed/': none, 'packed/empty/': none, 'packed/link': EVERY_BYTE, 'packed/ü/': none, 'packed/ü/bytes': EVERY_BYTE };
    expect(unzipSync(data)).toEqual(expected);
    await lab.files.upload([{ path: 'packed.zip', data, unzip: true }], { directory: 'copy' });
    expect(await lab.files.read('copy/packed/ü/bytes')).toEqual(EVERY_BYTE);
  });
});

describe('a refusal changes nothing', () => {
  const listing = (): Promise<string> => sh('find ~ | sort; cat safe/file');
  let before: string;
  beforeAll(async () => {
    await sh('mkdir -p safe/folder; echo old > safe/file; ln -s /etc safe/link');
    before = await listing();
  });
  const uploadWith = (...entries: UploadEntry[]): Promise<unknown> =>
    lab.files.upload([{ path: 'file', data: 'new' }, { path: 'fresh/a', data: 'a' }, ...entries], {
      directory: 'safe',
      existing: 'replace',
    });

  test.each<[string, string, () => Promise<unknown>]>([
    ['reading a missing file', 'ENOENT', () => lab.files.read('none')],
    ['writing where a directory is', 'EISDIR', () => lab.files.write('safe/folder', '')],
    ['writing below a file', 'ENOTDIR', () => lab.files.write('safe/file/a', '')],
    ['writing too much', 'EFBIG', () => lab.files.write('big/file', new Uint8Array(32 * MEBIBYTE + 1))],
    ['removing the empty path', 'EPERM', () => lab.files.remove('')],
    ['renaming onto a file', 'EEXIST', () => lab.files.rename('safe/folder', 'safe/file')],
    ['moving a directory into itself', 'EINVAL', () => lab.files.rename('safe', 'safe/new/safe')],
    ['a file where a directory is', 'EISDIR', () => uploadWith({ path: 'folder', data: '' })],
    ['a directory where an uploaded file is', 'ENOTDIR', () => uploadWith({ path: 'fresh/a/b', data: '' })],
    ['a file where a directory is needed', 'ENOTDIR', () => uploadWith({ path: 'file/a', data: '' })],
    ['a path that is too long', 'ENAMETOOLONG', () => uploadWith({ path: 'a/'.repeat(30_000) })],
    ['two files with one name', 'DUPLICATE', () => uploadWith({ path: './fresh/a', data: '' })],
    ['too many files', 'TOO_MANY', () => uploadWith(...Array.from({ length: 5_000 }, (_, at) => ({ path: `${at}` })))],
    ['a path through a link', 'LINK', () => uploadWith({ path: 'link/a', data: '' })],
    ['an entry with ..', 'OUTSIDE', () => uploadWith(archive({ 'a/../../b': EVERY_BYTE }))],
    ['an entry with ..\\', 'OUTSIDE', () => uploadWith(archive({ '..\\b': EVERY_BYTE }))],
    ['an absolute entry', 'OUTSIDE', () => uploadWith(archive({ '/etc/b': EVERY_BYTE }))],
    ['an entry on a drive', 'OUTSIDE', () => uploadWith(archive({ 'C:\\b': EVERY_BYTE }))],
    ['an entry that is a link', 'LINK', () => uploadWith(archive({ b: [strToU8('/etc'), { os: 3, attrs: 0o120777 << 16 }] }))],
    ['an archive that unpacks to too much', 'EFBIG', () => uploadWith(patched((view, at) => view.setUint32(at + 24, 32 * MEBIBYTE, true)))],
    ['an entry that is larger than it says', 'ZIP_DAMAGED', () => uploadWith(patched((view, at) => view.setUint32(at + 24, 5, true)))],
    ['a wrong checksum', 'ZIP_DAMAGED', () => uploadWith(patched((view, at) => view.setUint32(at + 16, 1, true)))],
    [
      'an archive that was cut short',
      'ZIP_DAMAGED',
      () => uploadWith({ path: 'a.zip', data: zipSync({ a: EVERY_BYTE }).slice(0, -9), unzip: true }),
    ],
    ['an empty file as an archive', 'ZIP_DAMAGED', () => uploadWith({ path: 'a.zip', data: '', unzip: true })],
    ['an encrypted archive', 'ZIP_ENCRYPTED', () => uploadWith(patched((view, at) => view.setUint16(at + 8, 1, true)))],
    ['an archive with LZMA', 'ZIP_METHOD', () => uploadWith(patched((view, at) => view.setUint16(at + 10, 14, true)))],
  ])('%s is refused with %s', async (_, code, act) => {
    await expect(act()).rejects.toMatchObject({ code });
    expect(await listing()).toBe(before);
  });

  test('a message names the path and the reason', async () => {
    await expect(lab.files.read('~/safe/none')).rejects.toThrow('safe/none: no such file or directory');
    await expect(lab.files.write('a', 5 as never)).rejects.toThrow('a: the data must be a string');
  });

  test('an upload that exceeds the quota halfway is taken back', async () => {
    for (const name of 'abcd') await lab.files.write(`/tmp/filler/${name}`, new Uint8Array(31.5 * MEBIBYTE));
    await expect(uploadWith({ path: 'big', data: new Uint8Array(4 * MEBIBYTE) })).rejects.toMatchObject({ code: 'ENOSPC' });
    await sh('rm -r /tmp/filler');
    expect(await listing()).toBe(before);
  });

  test.each([
    ['full', 'ENOSPC'],
    ['read-only', 'EROFS'],
  ] as const)('changes that a %s disk refuses are taken back', async (fault, code) => {
    await lab.disk.fault('workstation', fault);
    await expect(uploadWith()).rejects.toMatchObject({ code });
    await expect(lab.files.remove('safe')).rejects.toMatchObject({ code });
    await lab.disk.fault('workstation', 'none');
    expect(await listing()).toBe(before);
  });
});
