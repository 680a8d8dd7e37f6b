/** A tab keeps a file's encoding and line ends, and never loses the user's changes or another program's. */
import { describe, expect, it } from 'vitest';
import { Tab } from '../../../../../../src/ui/features/workbench/workspace/tab.svelte.ts';

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const utf16le = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'utf16le'));
const utf16be = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'utf16le').swap16());

function open(bytes: Uint8Array | undefined): { tab: Tab; disk: { bytes: Uint8Array | undefined } } {
  const disk = { bytes };
  const tab = new Tab('/home/student/a.yaml', undefined, { key: 'cluster/default', title: 'default', home: '/home/student' });
  tab.source = { read: () => Promise.resolve(disk.bytes), write: (data) => Promise.resolve(void (disk.bytes = data)) };
  tab.update(bytes);
  return { tab, disk };
}

describe('saving', () => {
  it.each([
    ['CRLF', utf8, 'a\r\nü\r\n', 'a\r\nnew\r\nü\r\n'],
    ['a byte order mark', utf8, '\uFEFFa\nü\n', '\uFEFFa\nnew\nü\n'],
    ['UTF-16 LE', utf16le, '\uFEFFa\r\nü😀\r\n', '\uFEFFa\r\nnew\r\nü😀\r\n'],
    ['UTF-16 BE', utf16be, '\uFEFFa\nü\n', '\uFEFFa\nnew\nü\n'],
    ['mixed line ends', utf8, 'a\r\nü\nü\r\nb\nc\rd\n', 'a\r\nnew\nü\nü\r\nb\nc\rd\n'],
    ['a missing last line end', utf8, 'a\nü', 'a\nnew\nü'],
  ])('keeps %s', async (_title, encode, before, after) => {
    const { tab, disk } = open(encode(before));
    tab.text = tab.text.replace(/^a\n/, 'a\nnew\n');
    expect(await tab.save()).toBe(true);
    expect([disk.bytes, tab.isDirty]).toEqual([encode(after), false]);
  });

  it.each([
    ['binary', [0x1f, 0x8b, 0, 1]],
    ['unknown-encoding', [0x47, 0xfc, 0x0a]],
    ['unknown-encoding', [0xff, 0xfe, 0x41, 0, 0x42]],
  ])('refuses a file that is %s', async (kind, bytes) => {
    const { tab, disk } = open(Uint8Array.from(bytes));
    tab.text = 'changed';
    expect([tab.file.kind, await tab.save(true), [...disk.bytes!]]).toEqual([kind, false, bytes]);
  });

  it('keeps what was typed during a save, and the text after a failed one', async () => {
    const { tab } = open(utf8('a'));
    tab.text = 'b';
    tab.source!.write = (data) => Promise.resolve(((tab.text = 'bc'), tab.update(data)));
    await tab.save();
    expect([tab.text, tab.isDirty, tab.conflict]).toEqual(['bc', true, undefined]);
    tab.source = { read: () => Promise.resolve(utf8('b')), write: () => Promise.reject(new Error('disk full')) };
    expect([await tab.save(), tab.task.errorText, tab.text, tab.isDirty]).toEqual([false, 'disk full', 'bc', true]);
  });
});

describe('a change on the disk', () => {
  it('reloads an unchanged tab, which keeps its text if the file is deleted', () => {
    const { tab } = open(utf8('a'));
    tab.update(utf8('b'));
    expect([tab.text, tab.isDirty]).toEqual(['b', false]);
    tab.update(undefined);
    expect([tab.text, tab.isDeleted]).toEqual(['b', true]);
  });

  it('stops a save that would overwrite it, even if nothing has reported it', async () => {
    const { tab, disk } = open(utf8('a'));
    tab.text = 'mine';
    disk.bytes = utf8('theirs');
    expect([await tab.save(), tab.text, tab.conflict?.text, disk.bytes]).toEqual([false, 'mine', 'theirs', utf8('theirs')]);
    expect([await tab.save(true), tab.conflict, disk.bytes]).toEqual([true, undefined, utf8('mine')]);
  });
});

it.each([
  ['/a.yml', '', 'yaml'],
  ['/home/student/.kube/config', '', 'yaml'],
  ['/etc/kubernetes/admin.conf', '', 'yaml'],
  ['/a.json', '', 'json'],
  ['/a.sh', '', 'shell'],
  ['/deploy', '#!/usr/bin/env bash\n', 'shell'],
  ['/etc/resolv.conf', '', 'text'],
])('%s with %j is edited as %s', (path, text, language) => {
  const { tab } = open(utf8(text));
  tab.path = path;
  expect(tab.language).toBe(language);
});
