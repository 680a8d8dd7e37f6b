/**
 * ECDSA over P-256 with SHA-256 (FIPS 186-5), with deterministic nonces (RFC 6979). It uses @noble/curves, with precomputation sized for
 * machines that sign and verify only a few dozen times.
 */
import { ecdsa as ecdsaOver, weierstrass } from '@noble/curves/abstract/weierstrass.js';
import { p256 as curve } from '@noble/curves/nist.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { memoize } from '#stdlib';
import { createBoundedCache, type BoundedCache } from './bounded-cache.ts';

/** The length of the random seed for a key. It's longer than the 32-byte key, so that the modulo bias is negligible. */
export const SECRET_SEED_BYTES = 48;

/** The window size for precomputed base point multiples. 4 bits need 520 points, and the library's default of 8 needs 4,224. */
const WINDOW_BITS = 4;
const SIGNATURE_BYTES = 64;
const PUBLIC_KEY_BYTES = 65;
const options = { prehash: false, lowS: false } as const;

/**
 * Returns the curve's field with faster addition and subtraction, which are two thirds of all operations. Their operands are always below
 * the modulus, so a comparison can replace the `%`.
 */
function field(): typeof curve.Point.Fp {
  const { Fp } = curve.Point;
  const { ORDER } = Fp;
  const add = (a: bigint, b: bigint): bigint => {
    const sum = a + b;
    return sum < ORDER ? sum : sum - ORDER;
  };
  const sub = (a: bigint, b: bigint): bigint => (a < b ? a - b + ORDER : a - b);
  const mul = (a: bigint, b: bigint): bigint => (a * b) % ORDER;
  return Object.create(Fp, { add: { value: add }, sub: { value: sub }, mul: { value: mul } }) as typeof Fp;
}

/**
 * Creates the P-256 curve without blinding. Blinding protects against timing attacks but makes each multiplication 25% slower, and a
 * simulated cluster's keys are in the page's memory anyway.
 */
function unblinded() {
  const p256 = ecdsaOver(weierstrass(curve.Point.CURVE(), { Fp: field(), randomBytes: () => new Uint8Array() }), sha256);
  p256.Point.BASE.precompute(WINDOW_BITS, true);
  return p256;
}
/** The curve, which is set up on first use because most resumed machines neither sign nor verify. */
const p256 = memoize<void, ReturnType<typeof unblinded>>(unblinded);

const textOf = (...parts: readonly Uint8Array[]): string => parts.map((part) => String.fromCharCode(...part)).join('|');

// These caches hold results of pure functions, so all machines and labs in a thread can share them.
/** Public keys by secret. */
const publicKeys = createBoundedCache<Uint8Array>();
/** Signatures by hash and secret. */
const signatures = createBoundedCache<Uint8Array>();
/**
 * The private key behind each signature made in this thread, by hash and signature. Verifying such a signature only takes a key comparison.
 */
const signers = createBoundedCache<Uint8Array>();

/**
 * Verification results by hash, signature and public key. They're cached because a restored cluster checks the same certificates and tokens
 * again.
 */
const verdicts = createBoundedCache<boolean>();

function cached(cache: BoundedCache<Uint8Array>, key: string, compute: () => Uint8Array): Uint8Array {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value.slice();
}

const publicKeyOf = (secret: Uint8Array): Uint8Array => cached(publicKeys, textOf(secret), () => p256().getPublicKey(secret, false));

function wasSignedHere(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const secret = signers.get(textOf(hash, signature));
  return secret !== undefined && textOf(publicKeyOf(secret)) === textOf(publicKey);
}

function isValid(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const key = textOf(hash, signature, publicKey);
  const verdict = verdicts.get(key) ?? p256().verify(signature, hash, publicKey, options);
  verdicts.set(key, verdict);
  return verdict;
}

/** The ECDSA operations. Hashes have 32 bytes, signatures are r and s in 64 bytes, and public keys are uncompressed points in 65 bytes. */
export const ecdsa = {
  secretFrom: (seed: Uint8Array): Uint8Array => p256().utils.randomSecretKey(seed),
  publicKeyOf,
  sign(hash: Uint8Array, secret: Uint8Array): Uint8Array {
    const signature = cached(signatures, textOf(hash, secret), () => p256().sign(hash, secret, options));
    signers.set(textOf(hash, signature), secret.slice());
    return signature;
  },
  verify: (signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean =>
    signature.length === SIGNATURE_BYTES &&
    publicKey.length === PUBLIC_KEY_BYTES &&
    (wasSignedHere(signature, hash, publicKey) || isValid(signature, hash, publicKey)),
};
