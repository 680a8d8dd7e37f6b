/** ECDSA over P-256 with SHA-256 (FIPS 186-5), with deterministic nonces (RFC 6979). */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { binaryString, concatBytes, isSameData } from '#stdlib';
import { bytesOf, inverse, numberOf } from './big-numbers.ts';
import { createBoundedCache, type BoundedCache } from './bounded-cache.ts';
import { addMultiples, isOnCurve, multiplyBase, ORDER } from './p256.ts';

/** The length of the random seed for a key. It's longer than the 32-byte key, so that the modulo bias is negligible. */
export const SECRET_SEED_BYTES = 48;

const NUMBER_BYTES = 32;
const SIGNATURE_BYTES = 64;
const PUBLIC_KEY_BYTES = 65;
/** The first byte of an uncompressed point. */
const UNCOMPRESSED = 4;

const isFactor = (value: bigint): boolean => value > 0n && value < ORDER;

function factorOf(secret: Uint8Array): bigint {
  const factor = numberOf(secret);
  if (!isFactor(factor)) throw new Error('x509: invalid elliptic curve private key value');
  return factor;
}

function computePublicKey(secret: Uint8Array): Uint8Array {
  const { x, y } = multiplyBase(factorOf(secret));
  return concatBytes([Uint8Array.of(UNCOMPRESSED), bytesOf(x, NUMBER_BYTES), bytesOf(y, NUMBER_BYTES)]);
}

/** Yields the candidates for a signature's nonce (RFC 6979 §3.2). All but one in four billion signatures use the first. */
function* noncesFor(message: bigint, secret: Uint8Array): Generator<bigint, never> {
  let key = new Uint8Array(NUMBER_BYTES);
  let value = new Uint8Array(NUMBER_BYTES).fill(1);
  const mix = (separator: number, ...seed: Uint8Array[]): void => {
    key = hmac(sha256, key, concatBytes([value, Uint8Array.of(separator), ...seed]));
    value = hmac(sha256, key, value);
  };
  const messageBytes = bytesOf(message, NUMBER_BYTES);
  mix(0, secret, messageBytes);
  mix(1, secret, messageBytes);
  for (;;) {
    value = hmac(sha256, key, value);
    yield numberOf(value);
    mix(0);
  }
}

function computeSignature(hash: Uint8Array, secret: Uint8Array): Uint8Array {
  const factor = factorOf(secret);
  const message = numberOf(hash) % ORDER;
  const nonces = noncesFor(message, secret);
  for (;;) {
    const nonce = nonces.next().value;
    if (!isFactor(nonce)) continue;
    const r = multiplyBase(nonce).x % ORDER;
    const s = (inverse(nonce, ORDER) * (message + r * factor)) % ORDER;
    if (isFactor(r) && isFactor(s)) return concatBytes([bytesOf(r, NUMBER_BYTES), bytesOf(s, NUMBER_BYTES)]);
  }
}

function computeVerdict(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const r = numberOf(signature.subarray(0, NUMBER_BYTES));
  const s = numberOf(signature.subarray(NUMBER_BYTES));
  const point = { x: numberOf(publicKey.subarray(1, 1 + NUMBER_BYTES)), y: numberOf(publicKey.subarray(1 + NUMBER_BYTES)) };
  if (!isFactor(r) || !isFactor(s) || publicKey[0] !== UNCOMPRESSED || !isOnCurve(point)) return false;
  const inverseS = inverse(s, ORDER);
  const sum = addMultiples((numberOf(hash) * inverseS) % ORDER, point, (r * inverseS) % ORDER);
  return sum !== undefined && sum.x % ORDER === r;
}

const textOf = (...parts: readonly Uint8Array[]): string => parts.map(binaryString).join('|');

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

const publicKeyOf = (secret: Uint8Array): Uint8Array => cached(publicKeys, textOf(secret), () => computePublicKey(secret));

function wasSignedHere(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const secret = signers.get(textOf(hash, signature));
  return secret !== undefined && isSameData(publicKeyOf(secret), publicKey);
}

function isValid(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const key = textOf(hash, signature, publicKey);
  const verdict = verdicts.get(key) ?? computeVerdict(signature, hash, publicKey);
  verdicts.set(key, verdict);
  return verdict;
}

/** The ECDSA operations. Hashes have 32 bytes, signatures are r and s in 64 bytes, and public keys are uncompressed points in 65 bytes. */
export const ecdsa = {
  secretFrom: (seed: Uint8Array): Uint8Array => bytesOf((numberOf(seed) % (ORDER - 1n)) + 1n, NUMBER_BYTES),
  publicKeyOf,
  sign(hash: Uint8Array, secret: Uint8Array): Uint8Array {
    const signature = cached(signatures, textOf(hash, secret), () => computeSignature(hash, secret));
    signers.set(textOf(hash, signature), secret.slice());
    return signature;
  },
  verify: (signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean =>
    signature.length === SIGNATURE_BYTES &&
    publicKey.length === PUBLIC_KEY_BYTES &&
    (wasSignedHere(signature, hash, publicKey) || isValid(signature, hash, publicKey)),
};
