import { expect, test } from 'vitest';
import { decodeFile, encodeFile, formatName } from '../../../../../../src/ui/features/workbench/workspace/text-file.ts';

test.each([
  ['', Buffer.from('ä\nb')],
  ['CRLF', Buffer.from('ä\r\nb')],
  ['UTF-8 BOM', Buffer.from('\ufeffä\nb')],
  ['UTF-16 LE · CRLF', Buffer.from('\ufeffä\r\nb', 'utf16le')],
  ['UTF-16 BE', Buffer.from('\ufeffä\nb', 'utf16le').swap16()],
])('a file in the format %j is saved as it was read', (format, bytes) => {
  const file = decodeFile(bytes);
  expect([file.kind, file.text, formatName(file)]).toEqual(['text', 'ä\nb', format]);
  expect([...encodeFile(file.text, file)]).toEqual([...bytes]);
});

test('an unchanged line keeps its ending, and a new one gets the usual ending', () => {
  const file = decodeFile(Buffer.from('a\r\nb\nc\r\n'));
  expect(new TextDecoder().decode(encodeFile('new\nb\nc\n', file))).toBe('new\r\nb\nc\r\n');
});

test.each([
  ['binary', [0x61, 0]],
  ['unknown-encoding', [0x61, 0xe4]],
])('a file that can’t be saved as text is %s', (kind, bytes) => expect(decodeFile(new Uint8Array(bytes)).kind).toBe(kind));
