import { expect, test } from 'vitest';
import { BrokenPipeError, createPipe, MemoryExhausted, readAll, readerOf, readLines } from '../../../../../src/os/host/machine/streams.ts';

test('a full pipe holds its writer back until the reader takes something', async () => {
  const { reader, writer } = createPipe(2);
  let isWritten = false;
  const writing = writer
    .write('abc')
    .then(() => writer.write('d'))
    .then(() => {
      isWritten = true;
      writer.close();
    });
  await new Promise((resolve) => setImmediate(resolve));
  expect(isWritten).toBe(false);
  expect(await readAll(reader)).toBe('abcd');
  await writing;
});

test('a write fails once the reader has gone', async () => {
  const { reader, writer } = createPipe();
  reader.cancel();
  await expect(writer.write('a')).rejects.toBeInstanceOf(BrokenPipeError);
});

test('lines and characters may be split between chunks', async () => {
  const { reader, writer } = createPipe();
  for (const byte of new TextEncoder().encode('ä\n\nb')) await writer.write(Uint8Array.of(byte));
  writer.close();
  const lines: string[] = [];
  for await (const line of readLines(reader)) lines.push(line);
  expect(lines).toEqual(['ä', '', 'b']);
});

test('an input above the limit is refused', async () => {
  await expect(readAll(readerOf('abc'), 2)).rejects.toBeInstanceOf(MemoryExhausted);
});
