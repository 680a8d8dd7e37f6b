/**
 * Removes long repetitions from a prepared cluster before it's gzipped. gzip finds them only within 32 KiB and up to 258 bytes long, and
 * a cluster repeats whole objects megabytes apart. The result is two lengths, a list of instructions, and the bytes that remain.
 * With a `base`, which is another cluster, what repeats that is removed too, and restoring needs the same base.
 */
import { concatBytes } from '#stdlib';

/** gzip is good enough for shorter repetitions. */
const REPEAT_MIN = 64;
const HASHED = 32;
const TABLE_BITS = 22;
/** How many earlier places with the same hash are compared. */
const CANDIDATES_MAX = 64;
const HEAD_BYTES = 8;
const MULTIPLIER = 0x9e3779b1;
/** A byte has this weight in the rolling hash when it leaves the hashed window. */
const OLDEST_WEIGHT = Number(BigInt.asIntN(32, BigInt(MULTIPLIER) ** BigInt(HASHED)));

export function removeRepeats(own: Uint8Array, base: Uint8Array = new Uint8Array()): Uint8Array {
  const bytes = concatBytes([base, own]);
  const [latest, earlier] = [new Int32Array(1 << TABLE_BITS).fill(-1), new Int32Array(bytes.length)];
  const instructions: [literal: number, distance: number, length: number][] = [];
  const literals: Uint8Array[] = [];
  let copied = base.length;
  let rolling = bytes.subarray(0, HASHED - 1).reduce((sum, byte) => Math.imul(sum + byte, MULTIPLIER), 0);
  for (let at = 0; at + HASHED <= bytes.length; at++) {
    rolling = Math.imul(rolling + bytes[at + HASHED - 1]!, MULTIPLIER);
    const hash = rolling >>> (32 - TABLE_BITS);
    rolling = (rolling - Math.imul(bytes[at]!, OLDEST_WEIGHT)) | 0;
    let best = 0;
    let bestLength = REPEAT_MIN - 1;
    for (let from = latest[hash]!, tries = 0; at >= copied && from >= 0 && tries < CANDIDATES_MAX; from = earlier[from]!, tries++) {
      if (bytes[from + bestLength] !== bytes[at + bestLength]) continue;
      let length = 0;
      while (from + length < at && at + length < bytes.length && bytes[from + length] === bytes[at + length]) length++;
      if (length > bestLength) [best, bestLength] = [from, length];
    }
    earlier[at] = latest[hash]!;
    latest[hash] = at;
    if (bestLength < REPEAT_MIN) continue;
    instructions.push([at - copied, at - best, bestLength]);
    literals.push(bytes.subarray(copied, at));
    copied = at + bestLength;
  }
  // Each kind of number gets a column of its own, because gzip does better with similar numbers side by side.
  const columns = new TextEncoder().encode(JSON.stringify([0, 1, 2].map((column) => instructions.map((each) => each[column]))));
  const head = new DataView(new ArrayBuffer(HEAD_BYTES));
  head.setUint32(0, bytes.length);
  head.setUint32(4, columns.length);
  return concatBytes([new Uint8Array(head.buffer), columns, ...literals, bytes.subarray(copied)]);
}

export function restoreRepeats(packed: Uint8Array, base: Uint8Array = new Uint8Array()): Uint8Array {
  const head = new DataView(packed.buffer, packed.byteOffset, HEAD_BYTES);
  const bytes = new Uint8Array(head.getUint32(0));
  let read = HEAD_BYTES + head.getUint32(4);
  const [literals, distances, lengths] = JSON.parse(new TextDecoder().decode(packed.subarray(HEAD_BYTES, read))) as [
    number[],
    number[],
    number[],
  ];
  bytes.set(base);
  let at = base.length;
  for (const [index, literal] of literals.entries()) {
    bytes.set(packed.subarray(read, (read += literal)), at);
    const from = (at += literal) - distances[index]!;
    bytes.copyWithin(at, from, from + lengths[index]!);
    at += lengths[index]!;
  }
  bytes.set(packed.subarray(read), at);
  return bytes.subarray(base.length);
}
