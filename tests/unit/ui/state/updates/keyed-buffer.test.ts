import { expect, test } from 'vitest';
import { KeyedBuffer } from '../../../../../src/ui/state/updates/keyed-buffer.ts';

function bufferOf(keys: string): KeyedBuffer<number> {
  const buffer = new KeyedBuffer<number>();
  [...keys].forEach((key, at) => buffer.set(key, at));
  return buffer;
}

test('take returns the latest value of each key, and empties the buffer', () => {
  const buffer = bufferOf('abca');
  buffer.delete('c');
  expect(Object.fromEntries(buffer.take())).toEqual({ a: 3, b: 1 });
  expect(buffer.has('a')).toBe(false);
});

test('keep forgets the oldest keys', () => {
  const buffer = bufferOf('abcd');
  buffer.keep(2);
  expect([...buffer.keys()]).toEqual(['c', 'd']);
});
