/**
 * RSA key generation and signatures, with SHA-2 and PKCS #1 v1.5 padding (RFC 8017). The BigInt arithmetic isn't constant-time, because a
 * simulated cluster's keys are in the page's memory anyway. Keys are DER-encoded RSAPublicKey and RSAPrivateKey values.
 */
import { bytesOf, inverse, numberOf } from './big-numbers.ts';
import { der, derInteger, derOid, readDer, TAG } from './der.ts';

const EXPONENT = 65_537n;
/** The OIDs of SHA-256, SHA-384 and SHA-512, by hash length. */
const HASH_OIDS: Readonly<Record<number, string>> = {
  32: '2.16.840.1.101.3.4.2.1',
  48: '2.16.840.1.101.3.4.2.2',
  64: '2.16.840.1.101.3.4.2.3',
};
const QUICK_PRIME_BITS = 1_024;
const SIEVE_LIMIT = 50_000;
const SEARCH_WIDTH = 4_000;
/** Miller-Rabin rounds for random candidates of at least 512 bits (FIPS 186-5, table B.1). */
const ROUNDS = 5;
const WINDOW_BITS = 5n;

const integer = (value: bigint): Uint8Array => derInteger(bytesOf(value));

/** `base` to the power of `exponent`, modulo `modulus`, a window of bits at a time. */
function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  const powers = [1n, base % modulus];
  for (let at = 2; at < 1 << Number(WINDOW_BITS); at++) powers.push((powers[at - 1]! * powers[1]!) % modulus);
  const digits: number[] = [];
  for (let left = exponent; left > 0n; left >>= WINDOW_BITS) digits.push(Number(left & ((1n << WINDOW_BITS) - 1n)));
  let result = 1n;
  for (const digit of digits.reverse()) {
    for (let bit = 0n; bit < WINDOW_BITS; bit++) result = (result * result) % modulus;
    if (digit > 0) result = (result * powers[digit]!) % modulus;
  }
  return result;
}

/** Lists the primes below `SIEVE_LIMIT`. Dividing by them cheaply rules out most prime candidates. */
function smallPrimes(): number[] {
  const [found, isComposite] = [[] as number[], new Uint8Array(SIEVE_LIMIT)];
  for (let candidate = 2; candidate < SIEVE_LIMIT; candidate++) {
    if (isComposite[candidate]) continue;
    found.push(candidate);
    for (let multiple = candidate * candidate; multiple < SIEVE_LIMIT; multiple += candidate) isComposite[multiple] = 1;
  }
  return found;
}

function* isProbablePrime(candidate: bigint, randomBytes: (length: number) => Uint8Array): Generator<void, boolean> {
  const [even, size] = [candidate - 1n, bytesOf(candidate).length - 1];
  let [odd, twos] = [even, 0];
  for (; (odd & 1n) === 0n; odd >>= 1n) twos++;
  for (let round = 0; round < ROUNDS; round++) {
    yield;
    let value = power(numberOf(randomBytes(size)) + 2n, odd, candidate);
    if (value === 1n || value === even) continue;
    let isWitness = true;
    for (let at = 1; at < twos && isWitness; at++) {
      value = (value * value) % candidate;
      if (value === even) isWitness = false;
    }
    if (isWitness) return false;
  }
  return true;
}

/** Finds a prime whose top three bits are set, so that a product of up to four has the full bit length. */
function* prime(bits: number, randomBytes: (length: number) => Uint8Array, small: readonly number[]): Generator<void, bigint> {
  for (;;) {
    const bytes = randomBytes(bits / 8);
    bytes[0]! |= 0xe0;
    bytes[bytes.length - 1]! |= 1;
    const start = numberOf(bytes);
    const isComposite = new Uint8Array(SEARCH_WIDTH);
    for (const divisor of small)
      for (let step = (divisor - Number(start % BigInt(divisor))) % divisor; step < SEARCH_WIDTH; step += divisor) isComposite[step] = 1;
    for (let step = 0; step < SEARCH_WIDTH; step += 2) {
      if (isComposite[step]) continue;
      const candidate = start + BigInt(step);
      if (candidate % EXPONENT !== 1n && (yield* isProbablePrime(candidate, randomBytes))) return candidate;
    }
  }
}

const productOf = (factors: readonly bigint[]): bigint => factors.reduce((product, factor) => product * factor);

/**
 * Generates a private key, yielding before each exponentiation so that the caller can pause. It may have more than two primes, as with
 * `openssl genrsa -primes`.
 */
export function* generateRsa(
  bits: number,
  randomBytes: (length: number) => Uint8Array,
  primeCount = Math.max(2, Math.floor(bits / QUICK_PRIME_BITS)),
): Generator<void, Uint8Array> {
  const small = smallPrimes();
  const primes: bigint[] = [];
  while (primes.length < primeCount) primes.push(yield* prime(bits / primeCount, randomBytes, small));
  const [p, q, ...others] = primes as [bigint, bigint, ...bigint[]];
  const secret = inverse(EXPONENT, productOf(primes.map((each) => each - 1n)));
  const parts = [
    others.length > 0 ? 1n : 0n,
    productOf(primes),
    EXPONENT,
    secret,
    p,
    q,
    secret % (p - 1n),
    secret % (q - 1n),
    inverse(q, p),
  ];
  const more = others.map((r, at) =>
    der(TAG.sequence, ...[r, secret % (r - 1n), inverse(productOf(primes.slice(0, at + 2)), r)].map(integer)),
  );
  return der(TAG.sequence, ...parts.map(integer), ...(more.length > 0 ? [der(TAG.sequence, ...more)] : []));
}

const partsOf = (key: Uint8Array): bigint[] => readDer(readDer(key)[0]!.content).map(({ content }) => numberOf(content));

/** Whether a public or private key is RSA. P-256 keys are never longer than 65 bytes. */
export const isRsa = (key: Uint8Array): boolean => key.length > 65 && key[0] === TAG.sequence;

export function rsaPublicKeyOf(secret: Uint8Array): Uint8Array {
  const [, modulus, exponent] = partsOf(secret);
  return der(TAG.sequence, integer(modulus!), integer(exponent!));
}

function padded(hash: Uint8Array, length: number): Uint8Array {
  const message = new Uint8Array(length).fill(0xff);
  message.set([0, 1]);
  const info = der(TAG.sequence, der(TAG.sequence, derOid(HASH_OIDS[hash.length]!), der(0x05)), der(TAG.octetString, hash));
  message.set([0, ...info], length - info.length - 1);
  return message;
}

/** The signature over a SHA-2 hash. */
export function signRsa(hash: Uint8Array, secret: Uint8Array): Uint8Array {
  const [, modulus, , , p, q, exponentP, exponentQ, coefficient] = partsOf(secret) as [bigint, ...bigint[]];
  const length = bytesOf(modulus!).length;
  const message = numberOf(padded(hash, length));
  const others = readDer(readDer(readDer(secret)[0]!.content)[9]?.content ?? new Uint8Array()).map(({ whole }) => partsOf(whole));
  // Combine the results for the individual primes, one at a time, using the Chinese remainder theorem.
  let [signature, product] = [power(message, exponentQ!, q!), q!];
  for (const [r, exponent, factor] of [[p, exponentP, coefficient], ...others] as [bigint, bigint, bigint][]) {
    signature += (((power(message, exponent, r) + r - (signature % r)) * factor) % r) * product;
    product *= r;
  }
  return bytesOf(signature, length);
}

/** Verifies a signature over a SHA-2 hash. */
export function verifyRsa(signature: Uint8Array, hash: Uint8Array, publicKey: Uint8Array): boolean {
  const [modulus, exponent] = partsOf(publicKey);
  const length = bytesOf(modulus!).length;
  if (signature.length !== length) return false;
  const expected = padded(hash, length);
  return bytesOf(power(numberOf(signature), exponent!, modulus!), length).every((byte, at) => byte === expected[at]);
}
