/**
 * Appends to byte arrays with spare capacity, so that an append's amortized cost depends only on the added bytes. Logs and `dd` append
 * repeatedly.
 */

/** The used length of each buffer. Only a view that ends there may grow in place, because a shorter one would overwrite shared bytes. */
export type UsedLengths = WeakMap<ArrayBufferLike, number>;

const LEAST_BYTES = 4_096;

/** Returns `head` followed by `tail`, without changing the contents of `head`. */
export function appendBytes(usedLengths: UsedLengths, head: Uint8Array, tail: Uint8Array): Uint8Array {
  const end = head.byteOffset + head.length;
  const length = head.length + tail.length;
  if (usedLengths.get(head.buffer) === end && head.buffer.byteLength >= end + tail.length) {
    const joined = new Uint8Array(head.buffer, head.byteOffset, length);
    joined.set(tail, head.length);
    usedLengths.set(head.buffer, end + tail.length);
    return joined;
  }
  const room = new Uint8Array(Math.max(LEAST_BYTES, 2 * length));
  room.set(head);
  room.set(tail, head.length);
  usedLengths.set(room.buffer, length);
  return room.subarray(0, length);
}
