// @covers src/ui/features/course/teach/saved-file.ts
// @covers src/ui/features/course/teach/shapes.ts
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { changed, old, OLD, read } from './fixtures.ts';

describe('a results file', () => {
  const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

  test.for(
    Object.entries({
      'as the first version saved it': OLD,
      'with a byte order mark and CRLF': `\uFEFF${OLD.replaceAll('\n', '\r\n')}`,
      'in UTF-16': utf16(`\uFEFF${OLD}`),
      'in big-endian UTF-16': utf16(`\uFEFF${OLD}`).swap16(),
      'in UTF-16 without a byte order mark': utf16(OLD),
      'in Windows-1252': Buffer.from(OLD, 'latin1'),
    }),
  )('is read %s', async ([, content]) => {
    expect(await read({ 'a.json': content })).toEqual([{ file: 'a.json', results: old }]);
  });

  test.for([
    [OLD.slice(0, 700), 'damaged or incomplete'],
    [changed({ lessons: [{ ...old.lessons[0], steps: [null] }] }), 'damaged or incomplete'],
    [changed({ tasks: [{ id: 'a', attempts: 1, best: { points: '=1+1', of: 2 } }] }), 'damaged or incomplete'],
    ['', 'empty'],
    ['%PDF-1.7', 'isn’t a results file'],
    ['{"name":"tabernetes","version":"1"}', 'isn’t a results file'],
    ['null', 'isn’t a results file'],
    ['{"kind":"tabernetes-progress","format":1}', 'It’s a progress file'],
    [changed({ format: 2 }), 'newer version'],
  ] as const)('that can’t be used is named, and the next one is read (%#)', async ([content, problem]) => {
    expect(await read({ 'bad.json': content, 'good.json': OLD })).toEqual([
      { file: 'bad.json', problem: expect.stringContaining(problem) },
      { file: 'good.json', results: old },
    ]);
  });

  test('is read from a zip file', async () => {
    const zip = zipSync({ zoe: { 'r.json': strToU8(OLD) }, 'cut.json': strToU8('{"for'), '__MACOSX/._r.json': strToU8('x') });
    expect(await read({ 'all.zip': zip, 'cut.zip': zip.slice(0, 200) })).toEqual([
      { file: 'all.zip/zoe/r.json', results: old },
      { file: 'all.zip/cut.json', problem: expect.stringContaining('damaged') },
      { file: 'cut.zip', problem: expect.stringContaining('damaged') },
    ]);
  });
});

describe('a zip file', () => {
  const good = strToU8(OLD);
  /** Packs without compression, and then replaces bytes, which are written as Latin-1. */
  const patched = (files: Record<string, Uint8Array>, from: string, to: string): Buffer =>
    Buffer.from(
      Buffer.from(zipSync(files, { level: 0 }))
        .toString('latin1')
        .replaceAll(from, to),
      'latin1',
    );
  const named = (name: string): Uint8Array => strToU8(changed({ name }));
  /** Sets a field in the directory record of the first of two entries. */
  function withField(offset: number, value: number): Buffer {
    const zip = Buffer.from(zipSync({ a: good, b: named('Bo') }));
    zip.writeUInt16LE(value, zip.indexOf('PK\x01\x02') + offset);
    return zip;
  }
  const nested = (depth: number): Uint8Array => zipSync(depth === 0 ? { a: good } : { 'z.zip': nested(depth - 1) });

  test.for<[string, Uint8Array, string[]]>([
    ['entries that start with ./', zipSync({ './a': good, './.hidden': good }), ['a: Zoë']],
    [
      'two entries of one name',
      patched({ 'r1.json': good, 'r2.json': named('Bo') }, 'r2.json', 'r1.json'),
      ['r1.json: Zoë', 'r1.json: Bo'],
    ],
    ['a wrong checksum', patched({ a: named('Alice'), b: good }, 'Alice', 'Alina'), ['a: The file is damaged', 'b: Zoë']],
    ['a name from macOS', patched({ '@@@bung': good }, '@@@', 'U\xcc\x88'), ['Übung: Zoë']],
    ['a name from Windows', patched({ '@bung': good }, '@bung', '\x9abung'), ['Übung: Zoë']],
    ['backslashes', zipSync({ 'zoe\\': new Uint8Array(), 'zoe\\a': good }), ['zoe/a: Zoë']],
    [
      'students’ zips',
      zipSync({ 'cut.zip': nested(0).slice(0, 99), 'zoe.ZIP': nested(0) }),
      ['cut.zip: The file is damaged', 'zoe.ZIP/a: Zoë'],
    ],
    ['too many levels of zips', nested(3), ['z.zip/z.zip/z.zip: The lab can’t unpack']],
    ['an encrypted entry', withField(8, 1), ['a: The lab can’t unpack', 'b: Bo']],
    ['another compression method', withField(10, 12), ['a: The lab can’t unpack', 'b: Bo']],
    ['a wrong packed size', withField(22, 0x7000), ['a: The file is damaged', 'b: Bo']],
    ['a huge entry', withField(26, 0x7000), ['a: The file is too large', 'b: Bo']],
  ])('with %s loses no student silently', async ([, zip, expected]) => {
    const lines = (await read({ 'all.zip': zip })).map((each) => `${each.file}: ${'results' in each ? each.results.name : each.problem}`);
    expect(lines).toEqual(expected.map((line) => expect.stringContaining(`all.zip/${line}`)));
  });
});
