import { expect, test } from 'vitest';
import { parseStore, storeBytes, storeText } from '../../../../../src/os/host/storage/store-text.ts';

const contents = { batches: [{ firstIndex: 1, entries: ['a\nb', 'c'], meta: 'term 1' }], records: new Map([['key', 'value']]) };

test('a store reads as it was written', () => {
  expect(parseStore(storeText(contents))).toMatchObject(contents);
});

test('its size is known without writing it', () => {
  expect(storeBytes(contents, new WeakMap())).toBe(storeText(contents).length);
});
