/** The password hash bcrypt (Provos and Mazières, 1999), in the form `$2a$` that Go writes. */
import { regroupBits } from './encodings.ts';

const ALPHABET = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const SUBKEYS = 18;
const STATE_WORDS = SUBKEYS + 4 * 256;
/** Extra bits of precision that absorb rounding errors when `initialState` computes π. */
const GUARD_BITS = 64n;

/**
 * Returns Blowfish's initial state, the fractional digits of π. Computing them with Machin's formula takes less code than a 4 KiB table.
 */
function initialState(): Int32Array {
  const one = 1n << (BigInt(32 * STATE_WORDS) + GUARD_BITS);
  const arctangent = (inverse: bigint): bigint => {
    let sum = 0n;
    for (let power = one / inverse, odd = 1n; power !== 0n; power /= -(inverse * inverse), odd += 2n) sum += power / odd;
    return sum;
  };
  const digits = (16n * arctangent(5n) - 4n * arctangent(239n)).toString(16).slice(1);
  return Int32Array.from({ length: STATE_WORDS }, (_, at) => parseInt(digits.slice(8 * at, 8 * at + 8), 16));
}

/** Encrypts the two words of `block` in place. */
function encrypt(state: Int32Array, block: Int32Array): void {
  let left = block[0]! ^ state[0]!;
  let right = block[1]!;
  for (let round = 1; round <= 16; round++) {
    const sum = state[SUBKEYS + (left >>> 24)]! + state[SUBKEYS + 256 + ((left >>> 16) & 255)]!;
    const mixed = (sum ^ state[SUBKEYS + 512 + ((left >>> 8) & 255)]!) + state[SUBKEYS + 768 + (left & 255)]!;
    const next = right ^ mixed ^ state[round]!;
    right = left;
    left = next;
  }
  block[0] = right ^ state[17]!;
  block[1] = left;
}

/** Reads `length` big-endian 32-bit words from the bytes, wrapping around to the first byte when they run out. */
const wordsOf = (bytes: ArrayLike<number>, length: number): Int32Array =>
  Int32Array.from({ length }, (_, at) => [0, 1, 2, 3].reduce((word, byte) => (word << 8) | bytes[(4 * at + byte) % bytes.length]!, 0));

function expandKey(state: Int32Array, key: Int32Array, salt?: Int32Array): void {
  for (let at = 0; at < SUBKEYS; at++) state[at]! ^= key[at]!;
  const block = new Int32Array(2);
  for (let at = 0; at < STATE_WORDS; at += 2) {
    block[0]! ^= salt?.[at % 4] ?? 0;
    block[1]! ^= salt?.[(at + 1) % 4] ?? 0;
    encrypt(state, block);
    state[at] = block[0]!;
    state[at + 1] = block[1]!;
  }
}

const encode = (bytes: Iterable<number>): string =>
  regroupBits(bytes, 8, 6)
    .map((digit) => ALPHABET[digit])
    .join('');

/** Hashes a password of at most 72 bytes with a salt of 16 bytes, in 2^`cost` rounds. */
export function bcrypt(password: Uint8Array, salt: Uint8Array, cost: number): string {
  const [state, key, saltWords] = [initialState(), wordsOf([...password, 0], SUBKEYS), wordsOf(salt, SUBKEYS)];
  expandKey(state, key, saltWords);
  for (let round = 0; round < 2 ** cost; round++) {
    expandKey(state, key);
    expandKey(state, saltWords);
  }
  const text = wordsOf(new TextEncoder().encode('OrpheanBeholderScryDoubt'), 6);
  for (let round = 0; round < 64; round++) for (let at = 0; at < 6; at += 2) encrypt(state, text.subarray(at, at + 2));
  const hash = [...text].flatMap((word) => [24, 16, 8, 0].map((shift) => (word >>> shift) & 255));
  return `$2a$${String(cost).padStart(2, '0')}$${encode(salt)}${encode(hash.slice(0, 23))}`;
}
