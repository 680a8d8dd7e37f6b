/**
 * Compresses long repetitions in a prepared cluster before it's gzipped. gzip only finds matches within 32 KiB and of up to 258 bytes, but
 * a cluster repeats whole objects megabytes apart. The output is two lengths, a list of copy instructions, and the literal bytes.
 *
 * Given another cluster as `base`, matches in the base are removed too, and restoring then needs the same base.
 */
import { concatBytes } from '#stdlib';

/** The length in bytes of the shortest repetition to remove. gzip handles shorter ones well enough. */
const REPEAT_MIN = 32;
/**
 * The minimum length of a match at the same distance as the previous match. It's below `REPEAT_MIN` because that match is cheaper to store.
 * These matches are common, because objects often differ only in a UID or timestamp.
 */
const CONTINUED_MIN = 16;
const HASH_WINDOW_BYTES = 32;
const TABLE_BITS = 22;
/** The most earlier positions with the same hash to try as a match. */
const CANDIDATES_MAX = 64;
const HEAD_BYTES = 8;
/**
 * An instruction is three 32-bit numbers: the count of literal bytes, then a repetition's distance (0 reuses the previous one) and length.
 */
const INSTRUCTION_BYTES = 12;
const MULTIPLIER = 0x9e3779b1;
/** The weight that a byte has in the rolling hash when it leaves the hashed window. */
const OLDEST_WEIGHT = Number(BigInt.asIntN(32, BigInt(MULTIPLIER) ** BigInt(HASH_WINDOW_BYTES)));

/** Swaps the rows and columns of a table, because gzip does better with similar bytes side by side. */
function transposed(bytes: Uint8Array, rows: number): Uint8Array {
  const result = new Uint8Array(bytes.length);
  const columns = bytes.length / rows;
  for (let row = 0; row < rows; row++)
    for (let column = 0; column < columns; column++) result[column * rows + row] = bytes[row * columns + column]!;
  return result;
}

function bytesOf(numbers: readonly number[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(4 * numbers.length));
  numbers.forEach((number, at) => view.setUint32(4 * at, number));
  return new Uint8Array(view.buffer);
}

function repeatedLength(bytes: Uint8Array, from: number, at: number): number {
  let length = 0;
  while (from + length < at && at + length < bytes.length && bytes[from + length] === bytes[at + length]) length++;
  return length;
}

export function removeRepeats(own: Uint8Array, base: Uint8Array = new Uint8Array()): Uint8Array {
  const bytes = concatBytes([base, own]);
  const [latest, earlier] = [new Int32Array(1 << TABLE_BITS).fill(-1), new Int32Array(bytes.length)];
  const instructions: [literal: number, distance: number, length: number][] = [];
  const literals: Uint8Array[] = [];
  let copied = base.length;
  let distance = 0;
  let rolling = bytes.subarray(0, HASH_WINDOW_BYTES - 1).reduce((sum, byte) => Math.imul(sum + byte, MULTIPLIER), 0);
  for (let at = 0; at + HASH_WINDOW_BYTES <= bytes.length; at++) {
    rolling = Math.imul(rolling + bytes[at + HASH_WINDOW_BYTES - 1]!, MULTIPLIER);
    const hash = rolling >>> (32 - TABLE_BITS);
    rolling = (rolling - Math.imul(bytes[at]!, OLDEST_WEIGHT)) | 0;
    earlier[at] = latest[hash]!;
    latest[hash] = at;
    if (at < copied) continue;
    let best = at - distance;
    let length = repeatedLength(bytes, best, at);
    let toBeat = length + REPEAT_MIN - 1;
    for (let from = earlier[at]!, tries = 0; from >= 0 && tries < CANDIDATES_MAX; from = earlier[from]!, tries++) {
      const found = bytes[from + toBeat] === bytes[at + toBeat] ? repeatedLength(bytes, from, at) : 0;
      if (found > toBeat) [best, length, toBeat] = [from, found, found];
    }
    if (length < CONTINUED_MIN) continue;
    instructions.push([at - copied, at - best === distance ? 0 : at - best, length]);
    literals.push(bytes.subarray(copied, at));
    distance = at - best;
    copied = at + length;
  }
  const columns = transposed(bytesOf(instructions.flat()), instructions.length);
  return concatBytes([bytesOf([bytes.length, columns.length]), columns, ...literals, bytes.subarray(copied)]);
}

export function restoreRepeats(packed: Uint8Array, base: Uint8Array = new Uint8Array()): Uint8Array {
  const head = new DataView(packed.buffer, packed.byteOffset, HEAD_BYTES);
  const bytes = new Uint8Array(head.getUint32(0));
  let read = HEAD_BYTES + head.getUint32(4);
  const instructions = new DataView(transposed(packed.subarray(HEAD_BYTES, read), INSTRUCTION_BYTES).buffer);
  bytes.set(base);
  let at = base.length;
  let distance = 0;
  for (let offset = 0; offset < instructions.byteLength; offset += INSTRUCTION_BYTES) {
    const literal = instructions.getUint32(offset);
    distance = instructions.getUint32(offset + 4) || distance;
    const length = instructions.getUint32(offset + 8);
    bytes.set(packed.subarray(read, (read += literal)), at);
    at += literal;
    bytes.copyWithin(at, at - distance, at - distance + length);
    at += length;
  }
  bytes.set(packed.subarray(read), at);
  return bytes.subarray(base.length);
}
