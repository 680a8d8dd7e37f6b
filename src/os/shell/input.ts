/** Reads whole inputs and whole lines, with size limits, because a source such as /dev/zero or `yes` never ends. */
import { FILE_SPACE_BYTES, INPUT_LENGTH_MAX, MemoryExhausted, readAll, TEXT_LENGTH_MAX, type ByteReader } from '#host';
import { concatBytes, createStreamDecoder } from '#stdlib';
import { unpaced } from './pace.ts';

/** The most bytes that a program buffers from one input. It equals the total space for files, so any file can be read whole. */
export const INPUT_MAX_BYTES = FILE_SPACE_BYTES;
/** The most words, lines or array elements that a program holds at once. */
export const ITEMS_MAX = 1_000_000;
const NEWLINE = 10;

/** Reads to the end of the input. Throws MemoryExhausted. */
export async function readBytes(given: ByteReader, bytesMax: number = INPUT_MAX_BYTES): Promise<Uint8Array> {
  const reader = unpaced(given);
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let chunk = await reader.read(); chunk; chunk = await reader.read()) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > bytesMax) throw new MemoryExhausted();
  }
  if (chunks.length === 1) return chunks[0]!;
  return concatBytes(chunks);
}

/**
 * Wraps the input of a program that holds all lines in memory, such as sort. It throws MemoryExhausted when they are too many or too long.
 */
export function memoryLimitedInput(given: ByteReader): ByteReader {
  const reader = unpaced(given);
  let lines = 0;
  let bytes = 0;
  return {
    async read() {
      const chunk = await reader.read();
      if (!chunk) return undefined;
      for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, at + 1)) lines++;
      bytes += chunk.length;
      if (lines > ITEMS_MAX || bytes > INPUT_LENGTH_MAX) throw new MemoryExhausted();
      return chunk;
    },
    cancel: () => reader.cancel(),
  };
}

/** A whole input as text, for programs that split it into lines. Throws MemoryExhausted. */
export const readText = (reader: ByteReader): Promise<string> => readAll(memoryLimitedInput(reader));

/** Throws MemoryExhausted if a text of this length is too long to build. */
export function checkTextLength(length: number): void {
  if (length > TEXT_LENGTH_MAX) throw new MemoryExhausted();
}

/** Throws MemoryExhausted if a list of this many items is too long to build. */
export function checkItemCount(count: number): void {
  if (count > ITEMS_MAX) throw new MemoryExhausted();
}

/** Wraps a reader to throw MemoryExhausted when a line gets too long. */
function boundedLines(reader: ByteReader): ByteReader {
  let sinceNewline = 0;
  return {
    async read() {
      const chunk = await reader.read();
      if (!chunk) return undefined;
      const last = chunk.lastIndexOf(NEWLINE);
      sinceNewline = last < 0 ? sinceNewline + chunk.length : chunk.length - last - 1;
      if (sinceNewline > TEXT_LENGTH_MAX) throw new MemoryExhausted();
      return chunk;
    },
    cancel: () => reader.cancel(),
  };
}

/** Yields the lines that each read completes, as one batch. Batching makes pipes fast without delaying output. */
export async function* lineBlocks(reader: ByteReader): AsyncGenerator<readonly string[]> {
  const bounded = boundedLines(reader);
  const decode = createStreamDecoder();
  // The pieces of the unfinished line, which are joined only once it ends.
  let rest: string[] = [];
  for (let chunk = await bounded.read(); chunk; chunk = await bounded.read()) {
    const text = decode(chunk);
    if (!text.includes('\n')) {
      rest.push(text);
      continue;
    }
    const lines = (rest.join('') + text).split('\n');
    rest = [lines.pop()!];
    yield lines;
  }
  const last = rest.join('') + decode();
  if (last !== '') yield [last];
}

/** The lines of a reader without their newline. Throws MemoryExhausted. */
export async function* linesOf(reader: ByteReader): AsyncGenerator<string> {
  for await (const lines of lineBlocks(reader)) yield* lines;
}
