/** Seeded random numbers. UIDs, names, jitter and keys all come from here, so the same seed reproduces a run. */

/** An independent stream of random numbers. */
export interface Random {
  /** A number in [0, 1). */
  next(): number;
  /** A whole number in [0, bound). */
  below(bound: number): number;
  bytes(length: number): Uint8Array;
  /** An independent stream named `label`: drawing from it never shifts this one. */
  fork(label: string): Random;
}

const UINT32 = 0x1_0000_0000;

/** FNV-1a over UTF-16 code units, 32 bits; for seeds and cheap checks, never for security. */
export function hashText(text: string, seed = 0x811c9dc5): number {
  let hash = seed | 0;
  // Read `length` once and call `charCodeAt` directly. V8 has many string representations, so looking both up for each character would be
  // several times slower.
  const { length } = text;
  for (let at = 0; at < length; at++) hash = Math.imul(hash ^ String.prototype.charCodeAt.call(text, at), 0x01000193);
  return hash >>> 0;
}

/** Returns the hash of the concatenated texts, without copying them. */
export const hashTexts = (texts: readonly string[], seed: number): number => texts.reduce((hash, text) => hashText(text, hash), seed >>> 0);

/** A stream seeded by `seed` (any text): xoshiro128** with splitmix32 seeding. */
export function seededRandom(seed: string): Random {
  return new SeededRandom(hashText(seed));
}

/** Returns the `nth` number of the splitmix32 sequence that starts at `seed`. */
function splitmix(seed: number, nth: number): number {
  let mixed = (seed + Math.imul(nth, 0x9e3779b9)) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x21f0aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
  return mixed ^ (mixed >>> 15);
}

/** A stream from its seed's hash. A fork extends that hash with `/label`, which is the same as seeding with the concatenated text. */
class SeededRandom implements Random {
  readonly #hash: number;
  #a = 0;
  #b = 0;
  #c = 0;
  #d = 0;

  constructor(hash: number) {
    this.#hash = hash;
    this.#a = splitmix(hash, 1);
    this.#b = splitmix(hash, 2);
    this.#c = splitmix(hash, 3);
    this.#d = splitmix(hash, 4);
  }

  next(): number {
    return (this.#uint32() * 0x20_0000 + (this.#uint32() >>> 11)) / (UINT32 * 0x20_0000);
  }

  below(bound: number): number {
    return Math.floor((this.#uint32() / UINT32) * bound);
  }

  bytes(length: number): Uint8Array {
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length; at++) bytes[at] = this.#uint32() & 0xff;
    return bytes;
  }

  fork(label: string): Random {
    return new SeededRandom(hashText(`/${label}`, this.#hash));
  }

  #uint32(): number {
    const product = Math.imul(this.#b, 5);
    const result = Math.imul((product << 7) | (product >>> 25), 9) >>> 0;
    const shifted = this.#b << 9;
    this.#c ^= this.#a;
    this.#d ^= this.#b;
    this.#b ^= this.#c;
    this.#a ^= this.#d;
    this.#c ^= shifted;
    this.#d = (this.#d << 11) | (this.#d >>> 21);
    return result;
  }
}

/** Returns a random hexadecimal string. `digits` must be a multiple of four. */
export function randomHex(random: Random, digits: number): string {
  const codes = new Array<number>(digits);
  for (let at = 0; at < digits;)
    for (let drawn = 0x1_0000 + random.below(0x1_0000); drawn > 1; drawn >>= 4) codes[at++] = '0123456789abcdef'.charCodeAt(drawn & 0xf);
  return String.fromCharCode(...codes);
}

/** A random UUID (RFC 9562 version 4). */
export function randomUid(random: Random): string {
  const hex = randomHex(random, 32);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${'89ab'[random.below(4)]}${hex.slice(17, 20)}-${hex.slice(20)}`;
}
