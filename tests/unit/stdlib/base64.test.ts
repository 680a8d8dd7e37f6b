import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Base64Error, decodeBase64, decodeBase64Text, decodeBase64Url, encodeBase64, encodeBase64Url } from '#stdlib';

// The offsets are the ones that Go's encoding/base64 reports.
test.each([
  ['YQ', 0],
  ['Y', 0],
  ['YQ=', 3],
  ['YQ=a', 2],
  ['YQ==a', 4],
  ['=', 0],
  ['Y===', 1],
  ['YW J', 2],
  ['YWJj\nZ', 5],
  ['YQ==YQ==', 4],
  ['YWJj-', 4],
])('%j is refused at byte %i', (text, offset) => {
  expect(() => decodeBase64(text)).toThrow(new Base64Error(`illegal base64 data at input byte ${offset}`));
});

test('line breaks are skipped', () => {
  expect([decodeBase64Text('YWI=\n'), decodeBase64Text('Y\nQ=\n=')]).toEqual(['ab', 'a']);
});

test('text is encoded as UTF-8', () => {
  expect(encodeBase64('pässwort€')).toBe('cMOkc3N3b3J04oKs');
  expect(decodeBase64Text('cMOkc3N3b3J04oKs')).toBe('pässwort€');
});

test('base64url with an impossible length is refused without an exception', () => {
  expect([decodeBase64Url('YWJjZ'), decodeBase64Url('a b')]).toEqual([undefined, undefined]);
});

test('any bytes survive both encodings, also more than fit into the arguments of a call', async () => {
  const roundTrip = (bytes: Uint8Array) => {
    expect(encodeBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
    expect(Buffer.compare(decodeBase64(encodeBase64(bytes)), bytes)).toBe(0);
    expect(Buffer.compare(decodeBase64Url(encodeBase64Url(bytes))!, bytes)).toBe(0);
  };
  await fc.assert(fc.property(fc.uint8Array(), roundTrip), { seed: 1 });
  roundTrip(Uint8Array.from({ length: 500_000 }, (_, at) => at));
});
